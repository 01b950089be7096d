# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""ha.cf and haresources as variables of the role pacemaker: golden files, the result of every line, and a valid CIB."""

from __future__ import annotations

import os
import subprocess
import sys
from argparse import Namespace
from pathlib import Path
from typing import Any

import pytest
import yaml
from hypothesis import given
from hypothesis import strategies as st
from module_utils.daemon.cli.migrate import format_yaml, run
from module_utils.daemon.config.classic_scripts import SCRIPTS
from module_utils.daemon.config.directives import DIRECTIVES
from module_utils.daemon.migrate import yaml_text
from module_utils.daemon.migrate.conversion import Conversion, Verdict
from module_utils.daemon.migrate.directives import RULES
from module_utils.daemon.migrate.pacemaker import compute_token_ms, convert_files
from module_utils.pipeline.errors import ValidationError
from module_utils.systems.pacemaker.config.cib.compose import WITHOUT_FENCING
from module_utils.systems.pacemaker.config.cib.existing import (
    ExistingObjects,
)
from pacemaker_variables import compose_variables

HERE = Path(__file__).parent
FIXTURES = HERE.parent / "config" / "fixtures"
SOURCES = {
    "kitchen": HERE / "kitchen",
    "master": FIXTURES / "master",
    "fqdn": FIXTURES / "fqdn",
    "annotated": FIXTURES / "annotated",
}


def convert_example(name: str) -> Conversion:
    texts = [(SOURCES[name] / file).read_text(encoding="utf-8") for file in ("ha.cf", "haresources")]
    return convert_files(*texts)


@pytest.mark.parametrize("name", sorted(SOURCES))
def test_golden(name: str) -> None:
    golden = HERE / "golden" / f"{name}.yml"
    text = format_yaml(convert_example(name), "pacemaker")
    if os.environ.get("UPDATE_GOLDEN"):
        golden.write_text(text, encoding="utf-8")
    assert text == golden.read_text(encoding="utf-8")


@pytest.mark.parametrize("name", sorted(SOURCES))
def test_the_file_says_what_was_converted(name: str) -> None:
    conversion = convert_example(name)
    assert yaml.safe_load(format_yaml(conversion, "pacemaker")) == conversion.variables


@pytest.mark.parametrize("name", sorted(SOURCES))
def test_what_comes_out_is_a_configuration(name: str) -> None:
    """Everything but the decision about fencing, which the operator has to take."""
    variables = convert_example(name).variables
    keys = ("resource_defaults", "resources", "groups", "clones", "locations")
    cib_variables = {key: variables[f"pacemaker_{key}"] for key in keys if f"pacemaker_{key}" in variables}
    with pytest.raises(ValidationError, match="Without fencing"):
        compose_variables(cib_variables, {}, {}, ExistingObjects())
    existing = ExistingObjects(nodes=variables["pacemaker_members"])
    cib = compose_variables({**cib_variables, "without_fencing": WITHOUT_FENCING}, {}, {}, existing)
    assert [top.get("id") for top in cib.resources if top.tag == "group"] == [
        group["name"] for group in variables["pacemaker_groups"]
    ]


def test_every_line_and_every_resource_has_one_result() -> None:
    results = convert_example("kitchen").lines
    lines = [line for line in (SOURCES["kitchen"] / "ha.cf").read_text().splitlines() if line and line[0] != "#"]
    shown = [line.replace("ssh db1 db2", "ssh ...") for line in lines]
    assert [result.text for result in results if result.file == "ha.cf"] == shown
    words = (SOURCES["kitchen"] / "haresources").read_text().replace("\\\n", " ").split()
    assert [result.text for result in results if result.file == "haresources"] == [
        w for w in words if w not in ("db1", "db2")
    ]
    assert all(result.reason for result in results)


def test_every_directive_has_a_rule_of_its_own_or_is_a_plugin() -> None:
    left = set(DIRECTIVES) - set(RULES) - {"ping", "ping_group", "respawn"}
    assert left == {
        "hbaping", "openais", "ppp", "rds", "tipc",
        "crm_daemon_dir", "crmd_spawns_pengine", "record_config_changes", "record_pengine_inputs",
        "enable_config_writes",
    }  # fmt: skip


def test_unconvertible_lines_need_action() -> None:
    results = {result.text: result for result in convert_example("kitchen").lines}
    for text in ("drbddisk::r0", "custom::one::two", "stonith_host * ssh ...", "watchdog /dev/watchdog"):
        assert (results[text].verdict, results[text].needs_action) == (Verdict.DROPPED, True)
    assert results["postgresql"].verdict is Verdict.MAPPED


@pytest.mark.parametrize("failback", ["on", "off", "legacy"])
def test_a_group_goes_back_only_where_it_did(failback: str) -> None:
    text = f"ucast eth0 192.0.2.2\nauto_failback {failback}\nnode a b\n"
    variables = convert_files(text, "a 192.0.2.9\n").variables
    score = variables["pacemaker_locations"][0]["score"]
    stickiness = variables["pacemaker_resource_defaults"]["resource-stickiness"]
    assert (score > stickiness) is (failback != "off")


@given(st.integers(min_value=2200, max_value=600_000))
def test_a_dead_node_is_noticed_within_deadtime(deadtime_ms: int) -> None:
    assert compute_token_ms(deadtime_ms) * 22 <= deadtime_ms * 10


def test_errors_are_reported_and_give_no_variables() -> None:
    conversion = convert_files("node a b\nucast eth0 192.0.2.2\ndeadtiem 3\n", "c 192.0.2.9\n")
    assert conversion.variables == {}
    messages = [str(diagnostic) for diagnostic in conversion.diagnostics]
    assert any("deadtime" in text for text in messages)
    assert any("bad node name 'c'" in text for text in messages)


@given(st.text(), st.text())
def test_it_never_raises(ha_cf: str, haresources: str) -> None:
    convert_files(ha_cf, haresources)


PLAIN = st.recursive(
    st.none() | st.booleans() | st.integers() | st.text(st.characters(codec="utf-8", exclude_categories=["Cs", "Cc"])),
    lambda inner: st.lists(inner, max_size=3) | st.dictionaries(st.text("abc-_ :#", min_size=1), inner, max_size=3),
    max_leaves=12,
)


@given(st.dictionaries(st.sampled_from(["a", "b_c", "no"]), PLAIN))
def test_what_is_written_is_read_again(variables: dict[str, Any]) -> None:
    assert (yaml.safe_load(yaml_text.format_document(variables, ["a comment"])) or {}) == variables


def test_the_command(project: Path) -> None:
    def run(*arguments: str) -> subprocess.CompletedProcess[str]:
        return subprocess.run(
            [sys.executable, "-m", "module_utils.daemon.hbctl", "migrate", "--to", "pacemaker", *arguments],
            cwd=project / "plugins",
            capture_output=True,
            text=True,
            check=False,
        )

    process = run("--config-dir", str(SOURCES["kitchen"]))
    assert process.returncode == 0
    assert process.stdout == (HERE / "golden" / "kitchen.yml").read_text(encoding="utf-8")
    assert '"is_open": true' in run("--config-dir", str(SOURCES["kitchen"]), "--json").stdout
    missing = run("--config-dir", str(HERE))
    assert missing.returncode == 6
    assert "ha.cf: error: No such file" in missing.stderr


@pytest.mark.parametrize("name", sorted(SCRIPTS))
def test_every_script_of_linux_ha_becomes_an_agent(name: str) -> None:
    resource = "::".join([name, *("x" for _key in range(SCRIPTS[name].needed))])
    conversion = convert_files("node n1 n2\nbcast eth0\n", f"n1 192.0.2.1 {resource}\n", [name])
    assert conversion.variables["pacemaker_resources"][-1]["agent"].startswith("ocf:heartbeat:")


def test_a_script_in_resource_d_is_not_taken_for_a_unit(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    (tmp_path / "ha.cf").write_text("node n1 n2\nbcast eth0\n")
    (tmp_path / "haresources").write_text("n1 floatip nginx\n")
    (tmp_path / "resource.d").mkdir()
    (tmp_path / "resource.d/floatip").touch(0o755)
    assert run(Namespace(config_dir=str(tmp_path), to="pacemaker", json=False)) == 0
    output = capsys.readouterr().out
    assert "floatip.service" not in output
    assert "nginx.service" in output
    assert "resource.d/floatip is a script" in output.partition("Left to do")[2]


@pytest.mark.parametrize(
    "line", ["stonith_host * external/ipmi b 192.0.2.9 admin hidden", "env TOKEN=hidden", "respawn root /bin/x hidden"]
)
def test_no_password_gets_into_the_file_beside_the_inventory(line: str) -> None:
    conversion = convert_files(f"ucast eth0 192.0.2.2\nnode a b\n{line}\n", "a 192.0.2.9\n")
    assert conversion.lines[2].text.endswith(" ...")
    assert "hidden" not in str(conversion)
