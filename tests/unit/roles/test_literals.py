# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What YAML, an INI inventory or Jinja has changed is refused, in a real run of ansible-playbook."""

from __future__ import annotations

import json
from typing import Any, NamedTuple

import pytest
from ansible.parsing.vault import VaultLib, VaultSecret
from ansible.release import __version__ as ansible_version
from play_sandbox import conftest

KNOWS_LINES = tuple(map(int, ansible_version.split(".")[:2])) >= (2, 19)
#: Writes the variables of each host, or their errors, into a file.
ACTION = """
import json
from ansible.plugins.action import ActionBase
from ansible_collections.steadfast.ha.plugins.module_utils.pipeline.errors import ValidationError
from ansible_collections.steadfast.ha.plugins.plugin_utils.variables.resolve import load_options, resolve_variables

class ActionModule(ActionBase):
    def run(self, tmp=None, task_vars=None):
        options = load_options("heartbeat keepalived pacemaker redis_cluster elasticsearch tomcat drill".split())
        results = {}
        for host in task_vars["groups"]["cases"]:
            variables = task_vars["hostvars"].raw_get(host)
            template = self._templar.copy_with_new_env(available_variables=variables).template
            try:
                results[host] = json.dumps(resolve_variables(options, variables, template))
            except ValidationError as error:
                results[host] = f"refused: {error}"
        with open("results.json", "w") as file:
            json.dump(results, file)
        return {}
"""


class Case(NamedTuple):
    #: YAML, or after "ini " the line of a host, or after "vars " a line below [group:vars]
    source: str
    #: a part of the refusal, or of the variables as JSON
    expected: str
    #: the same where Ansible does not know the line of a value
    without_lines: str = ""


VAULT = "vault_octal: 01234567\nvault_plain: 7654321\nvault_comment: Zq{#x#}7\nvault_open: Zq{{x7\n"
VRRP = "keepalived_instances: [{name: a, virtual_router_id: %s, auth: {password: %s}}]"
NUMBER = "must be text, but was read as a number"
CASES = [
    Case("heartbeat_key: 01234567", "refused: heartbeat_key: YAML reads it as a number", NUMBER),
    Case("heartbeat_key: '{{ vault_octal }}'", "and changes it. Put it into quotes, as in '0123'", NUMBER),
    Case("heartbeat_key: '{{ vault_plain }}'", '"7654321"', NUMBER),
    Case("heartbeat_key: '01234567'", '"01234567"'),
    Case("heartbeat_key: 1e5", '"1e5"'),
    Case("heartbeat_key: 1.0e+5", "refused: heartbeat_key: YAML reads it", NUMBER),
    Case("heartbeat_key: 12:30", "refused: heartbeat_key: YAML reads it", NUMBER),
    Case("heartbeat_key: yes", "refused: heartbeat_key: must be text"),
    Case("heartbeat_key: [Zq7]", "If it is a text in [ ]"),
    Case("heartbeat_key: 2024-01-05", '"2024-01-05"'),
    Case("heartbeat_key: 2024-01-05T10:00:00Z", "refused: heartbeat_key: YAML reads it", NUMBER),
    Case("heartbeat_key: '{{ vault_comment }}'", "refused: heartbeat_key: contains '{#'"),
    Case("heartbeat_key: '{{ vault_open }}'", "refused: heartbeat_key: contains '{{'"),
    Case("heartbeat_key: Zq{{x7}}", "write !unsafe before the value"),
    Case("heartbeat_key: !unsafe a{#b#}{{c}}", '"a{#b#}{{c}}"'),
    Case("heartbeat_deadtime: 2.50", '"2.5"'),
    Case("heartbeat_env: {DEBUG: on}", "refused: heartbeat_env.DEBUG: must be text"),
    Case("heartbeat_env: {on: a}", "refused: heartbeat_env, a key: must be text"),
    Case(VRRP % ("51", "1111"), '"password": "1111"', NUMBER),
    Case(VRRP % ("051", "a"), "virtual_router_id: YAML reads 051 as 41", '"virtual_router_id": 41'),
    Case("elasticsearch_version: 8.10", "YAML reads 8.10 as 8.1. Put it into quotes, as in '8.10'", NUMBER),
    Case("elasticsearch_zone: 1", '"elasticsearch_zone": "1"'),
    Case("elasticsearch_zone: '{{ 1 + 1 }}'", '"elasticsearch_zone": "2"'),
    Case("elasticsearch_zone: &zone 0x1F", "YAML reads 0x1F as 31", '"31"'),
    Case("elasticsearch_config: {a.ratio: 0.50, a.size: 1_000, a.on: yes}", '0.5, "a.size": 1000, "a.on": true'),
    Case("elasticsearch_config: {node.attr.country: NO}", "YAML reads NO as false", "false"),
    Case("elasticsearch_config: {node.attr.ssd: true}", '"node.attr.ssd": true'),
    Case("elasticsearch_jvm_options:\n- -Dtitle=a: b", "refused: elasticsearch_jvm_options[0]: is a dictionary"),
    Case("keepalived_packages:\n- a: b", "If it is a text with ': '"),
    Case("redis_cluster_config: {unixsocketperm: 0770}", "YAML reads 0770 as 504", "504"),
    Case("redis_cluster_former_passwords: Zq7,b", "refused: redis_cluster_former_passwords: contains ','"),
    Case("pacemaker_secrets: {a: {token: no}}", "refused: pacemaker_secrets.a.token: must be text"),
    Case("pacemaker_resources: [{name: a, parameters: {at: 12:30, ssl: yes}}]", "reads 12:30 as 750", "750"),
    Case("tomcat_environment: {APP_VERSION: 8.10}", "YAML reads 8.10 as 8.1", NUMBER),
    Case("drill_power_environment: {IPMI_PASSWORD: 01234567}", "IPMI_PASSWORD: YAML reads it", NUMBER),
    Case("drill_power_off_command: [ipmitool, power, off]", "refused: drill_power_off_command[2]: must be text"),
    Case("ini heartbeat_key=1e5", """or "'0123'" in the line of a host""", NUMBER),
    Case("""ini heartbeat_key="'1e5'\"""", '"1e5"'),
    Case("ini heartbeat_key=01234567", '"01234567"'),
    Case("ini other=1_2 elasticsearch_zone=13", '"13"'),
    Case("ini heartbeat_key=Zq7#b", "refused: heartbeat_key: contains '#', which an INI", '"Zq7"'),
    Case("ini heartbeat_key=Zq7\\b", "refused: heartbeat_key: contains '\\', which an INI", '"Zq7b"'),
    Case("ini heartbeat_key='a#b'", '"a#b"'),
    Case("ini heartbeat_key=1,2", "has a comma in an INI inventory"),
    Case("vars heartbeat_key=a#b", '"a#b"'),
    Case("vars heartbeat_key=7654321#b", "refused: heartbeat_key: an INI inventory reads it", NUMBER),
    Case("vars elasticsearch_version = 8.10", "an INI inventory reads 8.10 as 8.1", NUMBER),
]


@pytest.fixture(scope="module")
def results(tmp_path_factory: pytest.TempPathFactory) -> Any:
    directory = tmp_path_factory.mktemp("literals")
    files = {
        "action_plugins/resolve.py": ACTION,
        "play.yml": "- {hosts: localhost, gather_facts: false, tasks: [resolve: {}]}",
        "password": "secret",
        "group_vars/all.yml": VaultLib([("default", VaultSecret(b"secret"))]).encrypt(VAULT).decode(),
    }
    hosts = ["[cases]"]
    groups = []
    for number, case in enumerate(CASES):
        form, _blank, line = case.source.partition(" ")
        hosts.append(f"h{number} {line if form == 'ini' else ''}")
        if form == "vars":
            groups += [f"[g{number}]", f"h{number}", f"[g{number}:vars]", line]
        elif form != "ini":
            files[f"host_vars/h{number}.yml"] = case.source
    for name, text in {**files, "hosts.ini": "\n".join([*hosts, *groups])}.items():
        (directory / name).parent.mkdir(exist_ok=True)
        (directory / name).write_text(text)
    run = conftest.ansible_playbook("-i", "hosts.ini", "--vault-password-file=password", "play.yml", cwd=directory)
    assert run.returncode == 0, run.stdout + run.stderr
    return json.loads((directory / "results.json").read_text())


@pytest.mark.parametrize("case", CASES, ids=lambda case: case.source)
def test_a_value_arrives_as_typed_or_is_refused(results: dict[str, str], case: Case) -> None:
    result = results[f"h{CASES.index(case)}"]
    assert (case.expected if KNOWS_LINES else case.without_lines or case.expected) in result
    if result.startswith("refused"):
        assert not [part for part in ("Zq", "x7", "1234567", "342391", "7654321") if part in result]
