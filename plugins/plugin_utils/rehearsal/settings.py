# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The optional file ``rehearsal.yml``: what an inventory does not say."""

from __future__ import annotations

import difflib
import ipaddress
import re
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field, fields
from pathlib import Path
from typing import Any, TypeVar

import yaml

from ...module_utils.parsing.text import TextError
from ..lab.addresses import Network
from ..lab.errors import LabError
from .yaml_file import load_yaml

FILE_NAME = "rehearsal.yml"
_ValueT = TypeVar("_ValueT")


@dataclass(frozen=True)
class NetworkSetting:
    """An entry of ``networks``."""

    subnet: Network
    #: '' means the next of eth0, eth1 and so on
    interface: str = ""
    gateway: str = ""
    #: host -> its address. Empty: the hosts whose own address is in the subnet, or else all hosts.
    addresses: Mapping[str, str] = field(default_factory=dict)


@dataclass(frozen=True)
class Settings:
    """The keys of the file. Its paths are absolute here."""

    #: name -> the address behind it
    addresses: Mapping[str, str] = field(default_factory=dict)
    networks: Sequence[NetworkSetting] = ()
    #: They override those of the inventory, as with ``-e``.
    variables: Mapping[str, object] = field(default_factory=dict)
    #: hosts and groups
    leave_out: Sequence[str] = ()
    #: a path on the controller, outside of the repository -> what stands in for it
    files: Mapping[Path, Path] = field(default_factory=dict)
    #: a playbook that gives new machines what production has already
    prepare: Path | None = None
    #: host -> address, username and password of its board, as far as they are not those of its fence device
    boards: Mapping[str, Mapping[str, str]] = field(default_factory=dict)
    #: more hosts that the package cache forwards to
    package_sources: Sequence[str] = ()
    #: a directory that all machines have in common, or ''
    shared: str = ""


def read_settings(path: Path | None) -> Settings:
    """Return the content of the file, or the defaults without one. Raises LabError."""
    if path is None:
        return Settings()
    try:
        return parse_settings(load_yaml(path), path.parent)
    except TextError as error:
        raise LabError(f"{path}:{error.line}: {error}") from None
    except (OSError, ValueError, yaml.YAMLError) as error:
        raise LabError(f"{path}: {' '.join(str(error).split())}. See docs/rehearse.md") from None


def parse_settings(data: object, directory: Path) -> Settings:
    """Return the settings. Paths are relative to ``directory``. Raises ValueError, which names the key."""
    entries = _parse_keys(data or {}, "the file", [entry.name for entry in fields(Settings)])

    def get(key: str, kind: type[_ValueT]) -> _ValueT:
        return _require(entries.get(key) or kind(), kind, key)

    def find_file(name: object, key: str) -> Path:
        path = (directory / _require(name, str, key)).resolve()
        if not path.exists():
            raise ValueError(f"{key}: {path} does not exist")
        return path

    if relative := [name for name in get("files", dict) if not str(name).startswith("/")]:
        raise ValueError(f"files: write {relative[0]} as the absolute path that your playbook reads")
    return Settings(
        addresses={str(name): _parse_address(text, "addresses") for name, text in get("addresses", dict).items()},
        networks=[_parse_network(entry) for entry in get("networks", list)],
        variables=get("variables", dict),
        leave_out=list(map(str, get("leave_out", list))),
        files={Path(name): find_file(source, "files") for name, source in get("files", dict).items()},
        prepare=find_file(entries["prepare"], "prepare") if "prepare" in entries else None,
        boards={str(host): _parse_board(entry, f"boards {host}") for host, entry in get("boards", dict).items()},
        package_sources=list(map(str, get("package_sources", list))),
        shared=_parse_shared(get("shared", str)),
    )


def _require(value: object, kind: type[_ValueT], place: str) -> _ValueT:
    if not isinstance(value, kind):
        expected = {"dict": "a dictionary", "list": "a list", "str": "a text"}[kind.__name__]
        raise ValueError(f"{place} must be {expected}")
    return value


def _parse_keys(data: object, place: str, known: Collection[str]) -> dict[str, Any]:
    entries = _require(data, dict, place)
    for key in entries:
        if key not in known:
            nearest = difflib.get_close_matches(str(key), known, n=1)
            advice = f"Did you mean {nearest[0]}" if nearest else f"Use {', '.join(known)}"
            raise ValueError(f"{place} has the unknown key {key}. {advice}")
    return entries


def _parse_address(text: object, place: str) -> str:
    try:
        return str(ipaddress.ip_address(str(text)))
    except ValueError:
        raise ValueError(f"{place}: {text} is not an IP address") from None


def _parse_shared(path: str) -> str:
    """A container engine would take a colon or a comma for the start of an option."""
    if path and not re.fullmatch(r"(/\w[\w.@+-]*)+/?", path):
        raise ValueError(f"shared: {path} is not a plain, absolute path. Write one such as /srv/shared")
    return path.rstrip("/")


def _parse_board(data: object, place: str) -> dict[str, str]:
    return {key: str(value) for key, value in _parse_keys(data, place, ["address", "username", "password"]).items()}


def _parse_network(data: object) -> NetworkSetting:
    entries = _parse_keys(data, "an entry of networks", [entry.name for entry in fields(NetworkSetting)])
    try:
        subnet = ipaddress.ip_network(str(entries.get("subnet")))
    except ValueError as error:
        raise ValueError(f"each entry of networks needs a subnet, such as 10.0.0.0/24: {error}") from None
    place = f"networks {subnet}"
    hosts = _require(entries.get("addresses") or {}, dict, f"{place} addresses")
    addresses = {str(host): _parse_address(text, place) for host, text in hosts.items()}
    gateway = _parse_address(entries["gateway"], place) if "gateway" in entries else ""
    for address in filter(None, [gateway, *addresses.values()]):
        if ipaddress.ip_address(address) not in subnet:
            raise ValueError(f"{place}: {address} is not in this subnet")
    return NetworkSetting(subnet, str(entries.get("interface", "")), gateway, addresses)
