# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the inventory as the user's playbook will see it: by Ansible, in the sandbox, without a network."""

from __future__ import annotations

import contextlib
import ipaddress
import json
import re
import socket
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any

import yaml

from ..lab.errors import LabError
from .playbooks import PlaybookRun
from .sandbox import EXCHANGE, TOOLS, Sandbox
from .settings import FILE_NAME, Settings

#: What a play of the user says about its hosts. Its tasks are left out.
_PLAY_KEYS = ("hosts", "vars", "vars_files", "remote_user", "port")
_TASKS = "{gather_facts: false, become: false, tasks: [{name: Read the variables, rehearsal_survey: {}}]}"
_LOCALHOST = ("localhost", "127.0.0.1", "::1")
_VAULT_ADVICE = (
    "Name the file with the Vault password: ANSIBLE_VAULT_PASSWORD_FILE=FILE. "
    f"For a single encrypted value, a stand-in under 'variables' in {FILE_NAME} will do"
)


@dataclass(frozen=True)
class Host:
    """A host of the inventory."""

    name: str
    groups: Sequence[str]
    #: the roles of the collection that it is a member of
    roles: Sequence[str]
    #: ``ansible_host``: an address or a name
    target: str
    connection: str
    #: one of each for each play that has this host
    ports: Sequence[int]
    users: Sequence[str]
    #: those that the twin depends on. A value that needs facts is None.
    variables: Mapping[str, Any]
    #: the variables that Vault cannot decrypt
    locked: Sequence[str]


@dataclass(frozen=True)
class Stack:
    """What one drill takes: a cluster, or Tomcats together with the cluster in front of them."""

    title: str
    #: '' for two clusters together
    system: str
    nodes: Sequence[str]


@dataclass(frozen=True)
class Survey:
    """The inventory."""

    hosts: Sequence[Host]
    stacks: Sequence[Stack]
    #: version and directory of the steadfast.ha that Ansible has found
    collection: str
    left_out: Sequence[str] = ()
    #: those of the revision that the rehearsal begins with
    former_stacks: Sequence[Stack] = ()
    #: the values that are encrypted, or whose names say that they are secret
    secrets: Sequence[str] = field(default=(), repr=False)


def read_inventory(sandbox: Sandbox, copy: Path, name: str, log_directory: Path, options: Sequence[str] = ()) -> Survey:
    """Return all hosts of a copy of the repository. ``options`` are for Ansible. Raises LabError."""
    repository = sandbox.repository
    beside = repository.playbook.parent if repository.playbook else repository.directory
    playbooks = {beside: [_format_play(_compose_entries("hosts: all"))]}
    if repository.playbook:
        for path, play in _list_plays(repository.playbook, repository.root, copy):
            playbooks.setdefault(path.parent, []).append(play)
    # Beside the user's playbooks, because group_vars and vars_files are found from there.
    paths = {directory / ".rehearsal-survey.yml": plays for directory, plays in playbooks.items()}
    for path, plays in paths.items():
        (copy / path.relative_to(repository.root)).write_text("".join(plays), encoding="utf-8")
    environment = {
        "ANSIBLE_ACTION_PLUGINS": str(TOOLS / "action_plugins"),
        "ANSIBLE_INVENTORY_ANY_UNPARSED_IS_FAILED": "true",
        "REHEARSAL_SURVEY": str(EXCHANGE / f"{name}.json"),
    }
    run = PlaybookRun(sandbox, copy, name, log_directory, [*map(str, paths), *options], environment=environment)
    if not run.wait():
        raise LabError(_explain_failure(run, repository.root, copy))
    for path in paths:
        (copy / path.relative_to(repository.root)).unlink()
    return _merge_records([json.loads(line) for line in sandbox.read_file(f"{name}.json").splitlines()])


def check_syntax(sandbox: Sandbox, copy: Path, log_directory: Path) -> None:
    """Raise LabError if Ansible cannot load a playbook of the user, or one of its roles."""
    if playbooks := [str(path) for path in (sandbox.settings.prepare, sandbox.repository.playbook) if path]:
        run = PlaybookRun(sandbox, copy, "syntax", log_directory, ["--syntax-check", *playbooks])
        if not run.wait():
            raise LabError(
                f"Ansible cannot load the playbook: {run.describe_failure()}\nCorrect that. If roles or "
                f"collections are missing, install them first. The whole output is in {run.log}"
            )


def _list_plays(playbook: Path, root: Path, copy: Path, importers: Sequence[Path] = ()) -> Iterator[tuple[Path, str]]:
    """Yield each play that has variables of its own, with its file. Ansible reports a playbook that is wrong."""
    document = None
    with contextlib.suppress(OSError, RecursionError, ValueError, yaml.YAMLError):
        document = yaml.compose((copy / playbook.relative_to(root)).read_text(encoding="utf-8"))
    if not isinstance(document, yaml.SequenceNode) or playbook in importers:
        return
    for play in document.value:
        entries = {key.value: (key, value) for key, value in play.value} if isinstance(play, yaml.MappingNode) else {}
        for key in ("import_playbook", "ansible.builtin.import_playbook"):
            if key in entries:
                yield from _list_plays(
                    (playbook.parent / str(entries[key][1].value)).resolve(), root, copy, [*importers, playbook]
                )
        kept = [entries[key] for key in _PLAY_KEYS if key in entries]
        if "hosts" in entries and len(kept) > 1:
            yield playbook, _format_play(kept)


def _compose_entries(text: str) -> list[tuple[yaml.Node, yaml.Node]]:
    return [entry for document in yaml.compose_all(text) for entry in document.value]


def _format_play(entries: Sequence[tuple[yaml.Node, yaml.Node]]) -> str:
    """Return a playbook that surveys the hosts of a play. Its entries are nodes, so that tags such as !vault stay."""
    play = yaml.MappingNode("tag:yaml.org,2002:map", [*entries, *_compose_entries(_TASKS)], flow_style=False)
    return str(yaml.serialize(yaml.SequenceNode("tag:yaml.org,2002:seq", [play], flow_style=False)))


class _AnyTagLoader(yaml.SafeLoader):
    """Takes tags such as !vault."""


_AnyTagLoader.add_multi_constructor("!", lambda *_arguments: None)


def _find_broken_variables(root: Path, copy: Path) -> Iterator[str]:
    """Yield file and line of each mistake in the YAML of group_vars and host_vars. Ansible names neither."""
    for path in sorted(copy.glob("**/*_vars/**/*")):
        if path.suffix in ("", ".yml", ".yaml") and path.is_file() and not path.is_symlink():
            try:
                _AnyTagLoader(path.read_text(encoding="utf-8", errors="replace")).get_single_data()
            except yaml.MarkedYAMLError as error:
                line = f":{error.problem_mark.line + 1}" if error.problem_mark else ""
                yield f"{root / path.relative_to(copy)}{line}"
            except (RecursionError, yaml.YAMLError):
                yield str(root / path.relative_to(copy))


def _explain_failure(run: PlaybookRun, root: Path, copy: Path) -> str:
    output = run.read_output()
    mistake = re.search(r"(YAML parsing failed: .*)\nOrigin: (/.*:\d+):\d+\n", output)
    # An inventory script that fails is tried as YAML, too.
    if mistake and "'script' plugin" not in output:
        return f"{mistake[2]}: {mistake[1]} Correct that. The whole output is in {run.log}"
    cause = run.describe_failure()
    if "decrypt" in output.lower():
        advice = _VAULT_ADVICE
    elif "inventory source" in output:
        # One line for each plugin that has tried.
        cause = "\n".join(re.findall(r"(?m)^\[\w+\]: (.*ailed to parse.*)", output)) or cause
        advice = (
            "If the file has a mistake, correct it. If it is a dynamic inventory: a rehearsal has no network, so "
            "save it, and rehearse that file: "
            "ansible-inventory -i SOURCE --list --yaml --export >inventory.yml"
        )
    else:
        places = list(_find_broken_variables(root, copy)) if "YAML parsing failed" in output else []
        advice = f"Correct {', '.join(places) or 'that'}, and rehearse again"
    return f"Ansible cannot read the inventory: {cause}\n{advice}. The whole output is in {run.log}"


def _merge_records(records: Sequence[Any]) -> Survey:
    """The first record of a host is from the inventory. Each further one is from a play. Raises LabError."""
    hosts: dict[str, Host] = {}
    for record in records:
        host = Host(**record["host"])
        if first := hosts.get(host.name):
            host = replace(
                first,
                ports=[*first.ports, *host.ports],
                users=[*first.users, *host.users],
                variables={**first.variables, **host.variables},
                locked=[*first.locked, *host.locked],
            )
        hosts[host.name] = host
    machines = [host for host in hosts.values() if not (host.name in _LOCALHOST and host.connection == "local")]
    if not machines:
        raise LabError(
            "the inventory has no hosts. See what Ansible finds in it: ansible-inventory -i INVENTORY --graph"
        )
    whole = next(record for record in records if "stacks" in record)
    secrets = sorted({secret for record in records for secret in record["secrets"]})
    return Survey(machines, [Stack(**entry) for entry in whole["stacks"]], whole["collection"], secrets=secrets)


def select_hosts(survey: Survey, names: Collection[str]) -> Survey:
    """Return the survey without the hosts and groups of ``leave_out``. Raises LabError for what no twin can have."""
    known = {name for host in survey.hosts for name in (host.name, *host.groups)}
    if unknown := [name for name in names if name not in known]:
        raise LabError(f"leave_out: the inventory has no host or group {unknown[0]}. Correct {FILE_NAME}")
    left_out = [host.name for host in survey.hosts if not {host.name, *host.groups}.isdisjoint(names)]
    hosts = [host for host in survey.hosts if host.name not in left_out]
    stacks = [stack for stack in survey.stacks if not set(stack.nodes) <= set(left_out)]
    if not stacks:
        raise LabError(
            "the twin would have no cluster. Put the nodes into a group with the name of their system, such as "
            "keepalived. If the group has another name, say so in its variables, as in 'keepalived_group: web'. "
            "If these variables are beside your playbook, name the playbook, too"
        )
    for stack in stacks:
        if missing := [node for node in stack.nodes if node in left_out]:
            raise LabError(f"leave_out: {missing[0]} is a member of {stack.title}. Leave out all members, or none")
    for host in hosts:
        if host.connection != "ssh":
            raise LabError(
                f"{host.name} has the connection {host.connection}, and a twin is reached by SSH only. "
                f"Name the host under 'leave_out' in {FILE_NAME}"
            )
    if locked := sorted({name for host in hosts for name in host.locked}):
        raise LabError(f"Vault cannot decrypt {', '.join(locked)}. {_VAULT_ADVICE}")
    return replace(survey, hosts=hosts, stacks=stacks, left_out=left_out)


def add_former(survey: Survey, former: Survey) -> Survey:
    """Return a survey for both revisions. A host is as it was, because a change of files changes no hardware."""
    hosts = {host.name: host for host in survey.hosts}
    for host in former.hosts:
        if host.name not in survey.left_out:
            now = hosts.get(host.name, host)
            hosts[host.name] = replace(
                host,
                roles=[*host.roles, *now.roles],
                ports=[*host.ports, *now.ports],
                users=[*host.users, *now.users],
                variables={**now.variables, **host.variables},
            )
    watched = [stack for stack in former.stacks if set(stack.nodes).isdisjoint(survey.left_out)]
    return replace(
        survey, hosts=list(hosts.values()), former_stacks=watched, secrets=[*survey.secrets, *former.secrets]
    )


def resolve_names(names: Collection[str], settings: Settings) -> dict[str, str]:
    """Return name -> address, from the settings or else from this machine's resolver. Raises LabError."""
    addresses = dict(settings.addresses)
    unknown = []
    for name in names:
        if name in addresses or is_address(name):
            continue
        try:
            answers = [str(entry[4][0]) for entry in sorted(socket.getaddrinfo(name, None))]
        except (OSError, UnicodeError):
            answers = []
        if answers and not ipaddress.ip_address(answers[0]).is_loopback:
            addresses[name] = answers[0]
        else:
            unknown.append(name)
    if unknown:
        raise LabError(
            f"no address is known for {', '.join(unknown)}. Write it into {FILE_NAME} beside the inventory, "
            f"as in 'addresses: {{{unknown[0]}: 192.0.2.11}}'"
        )
    return addresses


def is_address(text: str) -> bool:
    """Return whether a text is an IP address, and not a name."""
    try:
        ipaddress.ip_address(text)
    except ValueError:
        return False
    return True
