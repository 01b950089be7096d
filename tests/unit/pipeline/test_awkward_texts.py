# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each text of the argument specs reaches its program as it was typed, or is refused by the name of its variable.

Each text gets a mark of its own, which awkward characters follow. Wherever a program reads the mark, they must follow.
"""

from __future__ import annotations

import copy
import dataclasses
import re
from collections.abc import Iterator, Sequence
from functools import cache
from pathlib import Path
from typing import Any, NamedTuple, Union
from urllib.parse import unquote

import pytest
import yaml
from file_readers import list_strings, read_file
from first_examples import SYSTEMS, make_facts, make_run
from hypothesis import Phase, example, given, settings
from hypothesis import strategies as st
from module_utils.pipeline.errors import ValidationError, describe_character
from module_utils.pipeline.variables.paths import is_secret, matches
from module_utils.systems.pacemaker.config.cib.compose import DesiredCib, compose_cib
from module_utils.systems.pacemaker.config.cib.elements import make_empty_cib, to_text
from module_utils.systems.pacemaker.config.cib.existing import find_existing_objects
from module_utils.systems.pacemaker.config.cib.merge import Scope, merge_cib
from pipeline_run import PipelineRun, collection_errors, load_options, mark_as_data, resolve_variables

FULL_VARIABLES = yaml.safe_load(Path(__file__).with_name("full_variables.yml").read_text(encoding="utf-8"))
PIECES = (
    *("$dor", "$$", "${home}", "$(id)", "`", "%h", "%", "&", ";", "|", "<", ">", "(", "#", " #", "!", "*", "?", "~"),
    *("{{ 1 }}", "{a,b}", "}", "[", ": ", ",", "=", "@", "ü", "😀", " ", "\t", "\n", "\r", "\x1b", "\x85", "\u2028"),
    *("'", '"', "\\", "\\n", "\\\\"),
)
HEARTBEAT_LISTS = "heartbeat_pings heartbeat_ping_groups.members heartbeat_links.peer_addresses heartbeat_directives.*"
#: These are documented as a command line or as several words. Blanks, quotes and backslashes are their syntax.
SEVERAL_WORDS = f"""
    **command **java_options keepalived_*.notify.* keepalived_notify_fifo.script keepalived_scripts.check
    keepalived_*.virtual_r*
    keepalived_*.*addresses.options keepalived_script_user keepalived_scripts.user keepalived_mail.server
    keepalived_virtual_server_groups.members redis_cluster_bind redis_cluster_save_points redis_cluster_users.rules
    **mounts mod_jk_uri_map {HEARTBEAT_LISTS} mod_jk_options mod_jk_status.allow mod_jk_sites.server_aliases
"""
#: paths -> more characters that separate their words
OTHER_SYNTAX = {"**mounts mod_jk_uri_map": "=|", HEARTBEAT_LISTS: ",", "*.server_aliases": "\n"}
#: These are lines of a file in its own syntax, name a file or hosts of the controller, or must agree with another.
#: VRRP has room for only eight bytes of a password, so another test has that.
LEFT_OUT = """
    **extra mod_jk_properties *_template *_members *_group pacemaker_authkey *_firewall_openings* **.auth.password
    tomcat_cluster_address mod_jk_secret mod_jk_tomcats tomcat_balancers
"""
Key = Union[str, int]


class Text(NamedTuple):
    """A place in the variables, with a value that is valid there."""

    keys: tuple[Key, ...]
    start: str
    mark: str

    @property
    def path(self) -> str:
        return ".".join(key for key in self.keys if isinstance(key, str))


def list_places(keys: tuple[Key, ...], option: dict[str, Any], value: Any) -> Iterator[tuple[tuple[Key, ...], str]]:
    """Yield the keys and the present value of each text that an option can have."""
    kind = option.get("type", "raw")
    if value is None and "{{" not in str(option.get("default")):
        value = option.get("default")
    if "options" in option:
        assert value or kind == "dict" or matches(str(keys[-1]), "*_links"), f"add {keys} to full_variables.yml"
        entries = [((*keys, index), entry) for index, entry in enumerate(value)] if kind == "list" else [(keys, value)]
        for key, nested in option["options"].items():
            having = [pair for pair in entries if isinstance(pair[1], dict) and key in pair[1]]
            for place, entry in (having or entries)[:1]:
                yield from list_places((*place, key), nested, (entry or {}).get(key))
    elif kind == "dict" or isinstance(value, dict):
        for key, entry in (value or {"name": ""}).items():
            yield from list_places((*keys, key), {}, entry)
    elif kind == "list" or isinstance(value, list):
        value = value or [None]
        yield from list_places((*keys, len(value) - 1), {"type": option.get("elements", "raw")}, value[-1])
    elif kind in ("str", "path", "raw") and "choices" not in option and isinstance(value or "", str):
        yield keys, value or ("/srv/a" if kind == "path" else "")


def put(container: Any, keys: Sequence[Key], text: str) -> Any:
    """Return a copy with a text at these keys."""
    if not keys:
        return text
    key = keys[0]
    result = copy.copy(container) or ([None] * (key + 1) if isinstance(key, int) else {})
    result[key] = put(result[key] if isinstance(key, int) else result.get(key), keys[1:], text)
    return result


class Site:
    """The full variables of a system, with some texts replaced."""

    def __init__(self, system: str) -> None:
        self.system = system
        self.options = load_options([system, *SYSTEMS[system].other_roles])
        self.example = make_run(system, make_facts("Debian 12"), **FULL_VARIABLES[system])
        self.hosts = list(self.example.hosts)
        variables = self.example.hosts[self.hosts[0]]
        self.variables = {
            name: variables.get(name, None if "{{" in str(option.get("default")) else option.get("default"))
            for name, option in self.options.items()
        }
        places = [place for name, option in self.options.items() for place in self._list_places(name, option)]
        texts = [Text(keys, start, f"q{number:03}q") for number, (keys, start) in enumerate(places)]
        self.texts = [text for text in texts if not matches(text.path, LEFT_OUT)]

    def _list_places(self, name: str, option: dict[str, Any]) -> Iterator[tuple[tuple[Key, ...], str]]:
        return list_places((name,), option, self.variables[name])

    def make_run(self, endings: dict[Text, str]) -> PipelineRun:
        changed: dict[str, Any] = {}
        for text, ending in endings.items():
            name = str(text.keys[0])
            value = changed.get(name, self.variables[name])
            changed[name] = put(value, text.keys[1:], mark_as_data(text.start + text.mark + ending))
        hosts = {host: {**variables, **changed} for host, variables in self.example.hosts.items()}
        return dataclasses.replace(self.example, hosts=hosts)

    def find_refusal(self, text: Text, ending: str) -> str:
        """Return why the check of the variables refuses a text, or ''."""
        run = self.make_run({text: ending})
        host = self.hosts[-1 if text.path.startswith("mod_jk") else 0]
        name = str(text.keys[0])
        try:
            # That is quick, and finds most.
            resolve_variables({name: self.options[name]}, run.hosts[host], lambda value: value)
            params = run.parse_params(host)
            if self.system == "pacemaker":
                compose(params["configuration"])
        except (ValidationError, collection_errors.ValidationError) as error:
            return str(error)
        except FileNotFoundError:
            return f"{name}: the controller has no such file"
        return ""

    def read_back(self, endings: dict[Text, str]) -> list[tuple[str, str, list[str]]]:
        """Return name, content and texts of each file, and of the arguments of the modules. Raises ValidationError."""
        files = []

        def render_config(host: Any, render: Any) -> Any:
            def record(*arguments: Any) -> Any:
                files.append(render(*arguments))
                return files[-1]

            is_sample = host.params["host"] in (self.hosts[0], "lb1")
            return SYSTEMS[self.system].render_config(host, record) if is_sample else {}

        run = self.make_run(endings)
        run.system = dataclasses.replace(run.system, render_config=render_config)
        config = run.render().nodes[self.hosts[0]].config
        contents = [(file["template"], re.sub(r"(?m)^# .*", "", file["text"])) for file in files]
        if self.system == "pacemaker":
            cib = merge_cib(make_empty_cib(), compose(config["configuration"]), Scope.ADDITIVE).cib
            contents.append(("cib.xml.j2", to_text(cib)))
        return [(name, content, read_file(name, content)) for name, content in contents]


def compose(configuration: Any) -> DesiredCib:
    return compose_cib(configuration, {}, {}, find_existing_objects(make_empty_cib()))


def select_renderable(site: Site, endings: dict[Text, str], accepted: dict[Text, str]) -> dict[Text, str]:
    """Return ``accepted``, and those of ``endings`` that the later steps accept, too."""
    try:
        site.read_back({**accepted, **endings})
    except ValidationError as error:
        if len(endings) == 1:
            return accepted
        suspects = [text for text in endings if text.mark in str(error)][: len(endings) - 1]
        suspects = suspects or list(endings)[len(endings) // 2 :]
        accepted = select_renderable(site, {text: endings[text] for text in endings if text not in suspects}, accepted)
        return select_renderable(site, {text: endings[text] for text in suspects}, accepted)
    return {**accepted, **endings}


@cache
def load_site(system: str) -> tuple[Site, list[Text], list[Text]]:
    """Return the site, its free texts, and those that must be an address, a size, a known name or the like."""
    site = Site(system)
    site.read_back({})
    closed = [text for text in site.texts if site.find_refusal(text, "z")]
    free = select_renderable(site, {text: "z" for text in site.texts if text not in closed}, {})
    return site, list(free), closed


def find_accepted_ending(site: Site, text: Text, pieces: Sequence[str]) -> str:
    """Take away the pieces that the refusals name, until the text is accepted."""
    if matches(text.path, SEVERAL_WORDS):
        pieces = [piece for piece in pieces if not re.search(r"""[ \t"'\\]""", piece)]
    for paths, syntax in OTHER_SYNTAX.items():
        pieces = [piece for piece in pieces if not (matches(text.path, paths) and set(piece) & set(syntax))]
    while pieces and (refusal := site.find_refusal(text, "".join(pieces) + "z")):
        assert str(text.keys[0]) in refusal
        assert not (is_secret(text.path) and text.mark in refusal), refusal
        named = [piece for piece in pieces if any(f"contains {name}" in refusal for name in list_names(piece))]
        if "at most" in refusal:
            named = list(pieces[-1:])
        assert named, refusal
        pieces = [piece for piece in pieces if piece not in named]
    return "".join(pieces) + "z"


def list_names(piece: str) -> list[str]:
    return [describe_character(part) for part in (*piece, piece[:2])]


@pytest.mark.parametrize("system", SYSTEMS)
@settings(max_examples=3, phases=[Phase.explicit, Phase.generate])
@given(pieces=st.lists(st.sampled_from(PIECES), min_size=3, max_size=8, unique=True))
@example(pieces=PIECES)
def test_a_text_arrives_as_typed_or_is_refused_by_name(system: str, pieces: Sequence[str]) -> None:
    site, free, _closed = load_site(system)
    endings = {text: find_accepted_ending(site, text, pieces) for text in free}
    changed = []
    for name, content, values in site.read_back(endings):
        for text, ending in endings.items():
            typed = text.mark + ending
            # The scripts of keepalived decode their arguments.
            arrived = sum(max(value.count(typed), unquote(value).count(typed)) for value in values)
            # The ids in the CIB are made of texts, without their special characters.
            if arrived < (text.mark in content if name == "cib.xml.j2" else content.count(text.mark)):
                changed.append(f"{text.path} in {name}: {ending!r}")
    assert not changed, "\n".join(changed)


@pytest.mark.parametrize("system", SYSTEMS)
def test_what_is_no_free_text_refuses_awkward_characters_too(system: str) -> None:
    site, free, closed = load_site(system)
    assert len(free) > len(site.texts) / 2
    assert [text.path for text in closed if not site.find_refusal(text, "$a %h'")] == []


@pytest.mark.parametrize("role", ["node", "drill", "checkup", "maintain", "cluster"])
@settings(max_examples=5)
@given(pieces=st.lists(st.sampled_from(PIECES), min_size=1, max_size=4))
def test_a_text_for_a_module_or_a_verb_is_converted_without_a_change(role: str, pieces: Sequence[str]) -> None:
    typed = f"a{''.join(pieces)}z"
    options = load_options([role])
    places = [keys for name, option in options.items() for keys, _start in list_places((name,), option, fill(option))]
    assert places
    for name, *keys in places:
        value = put(fill(options[str(name)]), keys, typed)
        try:
            arrived = list(list_strings(resolve_variables(options, {name: value}, lambda value: value)[name]))
        except collection_errors.ValidationError as error:
            arrived = [typed] if re.match(rf"{name}\S*: contains ", str(error)) else [str(error)]
        assert typed in arrived


def fill(option: dict[str, Any]) -> Any:
    """Return a value with an entry in each list of dictionaries, and the required keys."""
    if "options" not in option:
        simple = {"int": 1, "list": ["a"]}.get(option.get("type", ""), "a")
        return option.get("choices", [simple])[0] if option.get("required") else None
    entry = {key: fill(nested) for key, nested in option["options"].items()}
    return [entry] if option["type"] == "list" else entry


@pytest.mark.parametrize(
    ("name", "value"),
    [
        ("tomcat_applications", [{"name": "a", "parameters": {"mail.address": "a <b@c>", "upload_dir": "${a} b"}}]),
        ("tomcat_environment", {"MY_service_name": "a b", "DB_password": "a${b}c"}),
        ("tomcat_farm", {"watchDir": "${catalina.base}/watch"}),
        ("tomcat_realm", {"options": {"connectionPassword": "${ldap.password}"}}),
        ("mod_jk_layout", {"shm_file": "${APACHE_RUN_DIR}/jk"}),
        ("mod_jk_log_file", "|/usr/bin/rotatelogs ${APACHE_LOG_DIR}/jk.%Y 86400"),
        ("pacemaker_resources", [{"name": "a", "parameters": {"agent": "/a b", "unit": "%", "data_dir": "/a b"}}]),
        ("elasticsearch_index_templates", {"a": {"show_version": True, "a": {"meta": {"parameters": {"a": {}}}}}}),
    ],
)
def test_a_limit_does_not_stop_a_key_that_only_resembles_its_variable(name: str, value: object) -> None:
    options = load_options([*SYSTEMS, "mod_jk"])
    converted = resolve_variables(options, {name: value}, lambda value: value)[name]
    assert set(list_strings(value)) <= set(list_strings(converted))
