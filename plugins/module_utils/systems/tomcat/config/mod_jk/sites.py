# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks ``mod_jk_sites``, and puts the sites into the order in which Apache has to read them."""

from __future__ import annotations

import re
from collections.abc import Sequence

from .....pipeline.errors import ErrorMessage, ValidationError
from ..ports import is_wildcard
from .apache_parser import list_host_names
from .mounts import parse_mount
from .types import Mount, Site, Tls


def list_names(site: Site) -> list[str]:
    """Return the host names of a site."""
    return list_host_names(site["server_name"], site["server_aliases"])


def _is_tls(site: Site) -> bool:
    return bool(site["tls"] or re.search(r"(?im)^\s*SSLEngine\s+on", site["extra"]))


def _check_tls(where: str, tls: Tls) -> None:
    parts = (
        ("certificate", tls.get("certificate", ""), tls.get("certificate_file", "")),
        ("key", tls.get("key", ""), tls.get("key_file", "")),
    )
    for name, text, path in parts:
        if bool(text) == bool(path):
            raise ValidationError(ErrorMessage(f"{where}: tls needs either {name} or {name}_file", "missing"))
        if text and "-----BEGIN" not in text:
            raise ValidationError(
                ErrorMessage(
                    f"{where}: tls.{name} must be PEM text. For a file on the balancer, use {name}_file", "wrong-format"
                )
            )
    if tls.get("redirect_from_port") is True:
        raise ValidationError(ErrorMessage(f"{where}: tls.redirect_from_port is a port. Write 80", "wrong-type"))


def _complete_site(entry: Site) -> Site:
    """Return the entry with all keys of ``Site``. Its mounts are still as the user has written them."""
    site = entry.copy()
    where = f"mod_jk_sites {entry['name']}"
    if not re.fullmatch(r"[A-Za-z0-9][A-Za-z0-9_.-]*", site["name"]):
        raise ValidationError(
            ErrorMessage(f"{where}: the name of a site may have only letters, digits, dots, - and _", "bad-character")
        )
    if not re.fullmatch(r"([^/]+\.conf)?", entry.get("file_name", "")):
        raise ValidationError(
            ErrorMessage(f"{where}: file_name must end with .conf, and have no directory", "wrong-format")
        )
    site["server_name"] = entry.get("server_name", "").rstrip("/")
    site["server_aliases"] = " ".join(entry["server_aliases"]).split()
    site["document_root"] = entry.get("document_root", "")
    site["address"] = (
        "*" if is_wildcard(entry["address"]) or entry["address"] == "_default_" else entry["address"].strip("[]")
    )
    site["tls"] = entry.get("tls") or Tls()
    site["port"] = entry.get("port") or (443 if _is_tls(site) else 80)
    site["mounts"] = [parse_mount(where, mount) for mount in entry["mounts"]]
    unmounts = [parse_mount(where, mount) for mount in entry["unmounts"]]
    site["unmounts"] = [Mount(path="!" + mount["path"].lstrip("!"), worker=mount["worker"]) for mount in unmounts]
    site["redirect_url"] = ""
    if site["tls"]:
        _check_tls(where, site["tls"])
        if site["port"] in (80, site["tls"].get("redirect_from_port")):
            raise ValidationError(
                ErrorMessage(
                    f"{where}: port {site['port']} is for HTTP, but the site has tls. Remove port, and it gets 443",
                    "conflict",
                )
            )
    if site["tls"].get("redirect_from_port"):
        if not site["server_name"]:
            raise ValidationError(ErrorMessage(f"{where}: tls.redirect_from_port needs a server_name", "missing"))
        site["redirect_url"] = f"https://{list_names(site)[0]}{'' if site['port'] == 443 else ':' + str(site['port'])}/"
    return site


def _merge_sites(first: Site, second: Site) -> Site:
    differing = ""
    if first["document_root"] and second["document_root"] not in ("", first["document_root"]):
        differing = "document_root"
    if _is_tls(first) != _is_tls(second) or (first["tls"] and second["tls"] and first["tls"] != second["tls"]):
        differing = "tls"
    if differing:
        raise ValidationError(
            ErrorMessage(
                f"mod_jk_sites: {first['name']} and {second['name']} have the same server_name and port, but differ in "
                f"{differing}. Make one site of them",
                "conflict",
            )
        )
    return {
        **second,
        **first,
        "server_aliases": first["server_aliases"] + second["server_aliases"],
        "mounts": first["mounts"] + second["mounts"],
        "unmounts": first["unmounts"] + second["unmounts"],
        "tls": first["tls"] or second["tls"],
        "redirect_url": first["redirect_url"] or second["redirect_url"],
        "document_root": first["document_root"] or second["document_root"],
        "extra": f"{first['extra']}\n{second['extra']}".strip(),
        "verify": first["verify"] and second["verify"],
    }


def parse_sites(entries: Sequence[Site], prefix: str) -> list[Site]:
    """Return the sites in the order of their files. Raises ValidationError.

    Apache answers from the first site that has a name. So entries with one name, address and port become one site.
    """
    sites: dict[tuple[str, int, str], Site] = {}
    for site in map(_complete_site, entries):
        key = (site["address"], site["port"], site.get("file_name") or "".join(list_names(site)[:1]))
        sites[key] = _merge_sites(sites[key], site) if key in sites else site
    has_several = len(sites) > 1 or any(site["redirect_url"] for site in sites.values())
    for site in sites.values():
        # The first site gets all unknown names. A wildcard must come after the names that it covers.
        names = list_names(site)
        rank = "000-" if not names else "zzz-" if "*" in "".join(names) else ""
        site["file_name"] = (
            site.get("file_name") or f"{prefix}steadfast-{rank if has_several else ''}{site['name']}.conf"
        )
    return sorted(sites.values(), key=lambda site: site["file_name"])
