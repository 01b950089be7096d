# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds the variable that a user has meant by a name that we do not read. Pure.

A name is a prefix, such as ``redis_cluster_``, and a stem. Either may be wrong.
"""

from __future__ import annotations

import functools
import re
from collections.abc import Callable, Collection, Iterable, Sequence
from dataclasses import dataclass

#: our prefix -> what users write in its place
_OTHER_PREFIXES = {
    "heartbeat": ("hb", "linux_ha"),
    "keepalived": ("vrrp",),
    "pacemaker": ("corosync", "pcs", "pcmk", "pacemaker_cluster"),
    "redis_cluster": ("redis", "valkey", "valkey_cluster"),
    "elasticsearch": ("es", "elastic"),
    "tomcat": ("catalina",),
    "mod_jk": ("jk",),
    "node": (),
    "ha": ("steadfast", "steadfast_ha"),
    "drill": (),
    "maintain": ("maintenance",),
    "checkup": (),
    "adopt": (),
}
#: These prefixes are common words. Many variables that have them belong to other roles.
_COMMON_PREFIXES = frozenset({"node", "ha"})
#: Words that a name can have or lack, and still mean the same.
_FILLERS = frozenset("enabled enable use manage is with on ms s sec second size list".split())
_SYNONYMS = {
    "path": "dir",
    "directory": "dir",
    "folder": "dir",
    "ssl": "tls",
    "fencing": "fence",
    "stonith": "fence",
    "opt": "option",
    "pass": "password",
    "passwd": "password",
    "conf": "config",
    "cfg": "config",
    "configuration": "config",
    "setting": "config",
    "certificate": "cert",
    "addr": "address",
    "ip": "address",
    "app": "application",
    "username": "user",
    "host": "node",
    "server": "node",
}
#: A stem of only these words says too little to show which variable was meant.
_VAGUE_WORDS = frozenset(
    "address config dir extra file group id key member mode name node option package password port service state url "
    "user version".split()
)
#: names whose meaning no spelling shows
_MEANINGS = {
    ("elasticsearch", frozenset({"tls"})): "elasticsearch_security_enabled",
    ("elasticsearch", frozenset({"xpack", "security"})): "elasticsearch_security_enabled",
    ("elasticsearch", frozenset({"auth"})): "elasticsearch_security_enabled",
    ("redis_cluster", frozenset({"requirepass"})): "redis_cluster_password",
    ("redis_cluster", frozenset({"aof"})): "redis_cluster_appendonly",
}


@dataclass(frozen=True)
class Name:
    """The name of a variable in its two parts. Some variables of playbooks, such as ``target``, have no prefix."""

    prefix: str
    stem: str

    def __str__(self) -> str:
        return f"{self.prefix}_{self.stem}" if self.prefix else self.stem


def split_name(name: str) -> Name:
    """Return a name with that prefix of ours which it has exactly, or with none."""
    prefix = next((prefix for prefix in _OTHER_PREFIXES if name.startswith(f"{prefix}_")), "")
    return Name(prefix, name[len(prefix) + 1 :] if prefix else name)


def find_meant(name: str, known: Collection[str], *, is_extra: bool = False) -> list[str]:
    """Return the variables of ``known`` that ``name`` nearly is, or [].

    ``known`` has all variables that a run reads. ``is_extra``: the name was given by -e, so it is meant for this run.
    """
    names = _split_names(tuple(known))
    prefixes = list(dict.fromkeys(other.prefix for other in names))
    written = split_name(name.lower())
    if written.prefix and written.prefix not in prefixes:
        return []
    for prefix, stem in _list_readings(name.lower(), prefixes):
        is_exact = prefix == written.prefix
        if not (is_exact or is_extra) and prefix in _COMMON_PREFIXES and "_" not in stem:
            continue
        meaning = _MEANINGS.get((prefix, _list_words(stem)))
        if meaning and meaning in known:
            return [meaning]
        if meant := _match(stem, [other for other in names if other.prefix == prefix]):
            return meant
    if is_extra and _list_words(written.stem) in ({"cluster"}, {"limit"}):
        return ["target"]
    others = names if is_extra else _list_neighbours(written, names)
    return _match(written.stem, others) or _complete(written, names)


@functools.lru_cache(maxsize=4)
def _split_names(names: tuple[str, ...]) -> list[Name]:
    return [split_name(name) for name in names]


def _list_readings(name: str, prefixes: Iterable[str]) -> list[tuple[str, str]]:
    """Return each way to read a name as one of ``prefixes`` and a stem, with the exact prefix first."""
    ends = [match.start() for match in re.finditer("_", name)]
    readings = [
        (prefix, name[end + 1 :])
        for prefix in filter(None, prefixes)
        for end in ends
        if _is_slip(name[:end], prefix, shortest=2) or name[:end] in _OTHER_PREFIXES[prefix]
    ]
    # without the underscore after the prefix
    readings += [(prefix, name[len(prefix) :]) for prefix in prefixes if len(prefix) > 2 and name.startswith(prefix)]
    return sorted(readings, key=lambda reading: f"{reading[0]}_{reading[1]}" != name)


def _list_neighbours(written: Name, names: Sequence[Name]) -> list[Name]:
    """Return the variables with another prefix of this run that a name from the inventory may mean."""
    if not written.prefix or _list_words(written.stem) <= _VAGUE_WORDS:
        return []
    if written.prefix == "node":
        return [name for name in names if name.prefix == "ha" and "_" in name.stem]
    return [
        name
        for name in names
        if name.prefix and (name.prefix not in _COMMON_PREFIXES or "_" in name.stem or name.stem == "accept")
    ]


def _match(stem: str, names: Sequence[Name]) -> list[str]:
    """Return the names whose stems are nearly ``stem``, the nearest first."""
    words = _list_words(stem)
    letters = stem.replace("_", "")
    tests: list[Callable[[str], bool]] = [
        lambda other: letters == other.replace("_", ""),
        lambda other: bool(words) and words == _list_words(other),
        lambda other: _is_slip(letters, other.replace("_", "")),
        lambda other: _has_slips(stem.split("_"), other.split("_")),
        lambda other: _is_slip(stem, other.removesuffix("_enabled")),
    ]
    return list(dict.fromkeys(str(name) for test in tests for name in names if test(name.stem)))


def _complete(written: Name, names: Iterable[Name]) -> list[str]:
    """Return the names that have one word more than ``written``."""
    words = _list_words(written.stem)
    if written.prefix in ("", *_COMMON_PREFIXES) or words <= _VAGUE_WORDS:
        return []
    longer = [name for name in names if name.prefix == written.prefix and words < _list_words(name.stem)]
    return [str(name) for name in longer if len(_list_words(name.stem) - words) == 1]


@functools.cache
def _list_words(stem: str) -> frozenset[str]:
    """Return what a stem means: its words in the singular, with one word for each thing."""
    singulars = (re.sub(r"(?<=ss)es$|(?<=\w[^sl])s$|(?<=\w\wl)s$", "", word) for word in stem.split("_") if word)
    return frozenset(_SYNONYMS.get(word, word) for word in singulars) - _FILLERS


def _has_slips(written: Sequence[str], right: Sequence[str]) -> bool:
    """Return whether each word has at most one slip."""
    return len(written) == len(right) and all(map(_is_slip, written, right))


def _is_slip(written: str, right: str, shortest: int = 3) -> bool:
    """Return whether two words differ by at most one letter, or by two letters that have changed places."""
    if written == right:
        return True
    if abs(len(written) - len(right)) > 1 or len(right) < shortest:
        return False
    start = next((index for index, pair in enumerate(zip(written, right)) if pair[0] != pair[1]), None)
    if start is None:
        return True
    first = written[start:]
    second = right[start:]
    is_swapped = first[:2] == second[1::-1] and first[2:] == second[2:]
    return is_swapped or first[1:] == second[1:] or first[1:] == second or first == second[1:]
