# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks ``tomcat_applications``, and reads the archives that are on the controller."""

from __future__ import annotations

import hashlib
import os
import re
from collections.abc import Mapping, Sequence
from typing import Optional

from .....pipeline.errors import ErrorMessage, ValidationError, check_unique, raise_errors, suggest
from . import war
from .types import Application, ApplicationEntry, Archive, Attributes

_SHA256 = re.compile(r"(?:sha256:)?([0-9a-f]{64})")
#: Attributes of Tomcat 7's connection pool -> their present names.
_RENAMED_POOL_ATTRIBUTES = {"maxActive": "maxTotal", "maxWait": "maxWaitMillis", "user": "username"}


def list_pages(name: str, pages: Sequence[str]) -> list[str]:
    """Return the pages of an application with its context path."""
    return [f"{war.to_context_path(name)}/{str(page).lstrip('/')}" for page in pages]


def check_local_file(where: str, file: str, checksum: str) -> tuple[str, str]:
    """Return the absolute path and the digest of a file on the controller. Raises ValidationError."""
    path = os.path.abspath(os.path.expanduser(file))
    algorithm, _colon, expected = checksum.lower().rpartition(":")
    try:
        with open(path, "rb") as stream:
            digest = hashlib.new(algorithm or "sha256", stream.read()).hexdigest()
    except (OSError, ValueError) as error:
        raise ValidationError(
            ErrorMessage(f"{where}: cannot read the file on the controller: {error}", "missing")
        ) from None
    if expected not in ("", digest):
        raise ValidationError(ErrorMessage(f"{where}: {path} has the checksum {digest}, not {expected}", "conflict"))
    return path, digest


def replace_files(entries: Sequence[ApplicationEntry], files: Mapping[str, str]) -> list[ApplicationEntry]:
    """Return the entries with the archives of ``tomcat_application_files``. Raises ValidationError."""
    by_name = {entry["name"]: entry.copy() for entry in entries}
    for name, file in files.items():
        if name not in by_name:
            raise ValidationError(
                ErrorMessage(
                    f"tomcat_application_files: tomcat_applications has no {suggest(name, by_name)}", "unknown-key"
                )
            )
        by_name[name].update({"file": file, "url": "", "checksum": ""})
    return list(by_name.values())


def parse_application(entry: ApplicationEntry, directory: str, api: war.Api) -> tuple[Application, Archive]:
    """Return an application and its archive. Raises ValidationError.

    ``directory`` is where nodes store archives. ``api`` is the servlet API of the Tomcat, or '' if it is not known.
    """
    name = entry["name"]
    file = entry.get("file", "")
    url = entry.get("url", "")
    where = f"tomcat_applications {name}"
    checksum = entry.get("checksum", "")
    if not war.is_valid_name(name) or name.endswith(".war"):
        raise ValidationError(
            ErrorMessage(
                f"tomcat_applications: invalid name {name!r}. Write ROOT, shop, shop#admin for /shop/admin, or shop##2",
                "wrong-format",
            )
        )
    if bool(file) == bool(url):
        raise ValidationError(ErrorMessage(f"{where}: set either file or url", "conflict"))
    _check_context(where, entry)
    is_distributable: Optional[bool] = None
    needs = None
    if file:
        file, checksum = check_local_file(where, file, checksum)
        content = war.inspect_archive(file, is_thorough=False)
        raise_errors(f"{where}: {error}" for error in content.check("" if entry["convert"] else api))
        is_distributable = content.is_distributable
        needs = content.needs
    match = _SHA256.fullmatch(checksum)
    if match is None:
        raise ValidationError(
            ErrorMessage(f"{where}: it needs a checksum, sha256: and 64 hexadecimal digits", "wrong-format")
        )
    # Each content has its own file name, so that a way back finds the former archive.
    file_name = f"{name}-{match[1][:16]}.war"
    deployed = f"{directory}/{'jakarta-' if entry['convert'] else ''}{file_name}"
    return (
        Application(name=name, pages=list_pages(name, entry["pages"]), is_distributable=is_distributable, needs=needs),
        Archive(file=file, url=url, sha256=match[1], path=f"{directory}/{file_name}", deployed=deployed),
    )


def _check_context(where: str, entry: ApplicationEntry) -> None:
    """Check what goes into the context file."""
    for resource in entry["resources"]:
        if not resource.get("name") or "." not in str(resource.get("type")):
            raise ValidationError(
                ErrorMessage(
                    f"{where}: each of resources needs a name, and a full type such as javax.sql.DataSource", "missing"
                )
            )
    pairs = [*entry["parameters"].items(), *entry["environment"].items()]
    elements: list[Attributes] = [{"name": name, "value": value} for name, value in pairs]
    for element in [*elements, *entry["resources"]]:
        for key, value in element.items():
            if not isinstance(value, (str, int, float)) or not re.fullmatch(r"[A-Za-z_][\w.-]*", key):
                raise ValidationError(
                    ErrorMessage(
                        f"{where}: {element['name']}: invalid {key!r}. A name is one word, a value is text or a number",
                        "wrong-format",
                    )
                )
    names = [*entry["environment"], *(str(resource["name"]) for resource in entry["resources"])]
    jndi_names = [name.removeprefix("java:comp/env/") for name in names]
    raise_errors(check_unique(f"{where}: environment and resources", jndi_names))


def find_ignored_attributes(entry: ApplicationEntry) -> list[str]:
    """Return a warning for each attribute of a DataSource that Tomcat's connection pool ignores."""
    pools = [pool for pool in entry["resources"] if pool["type"] == "javax.sql.DataSource" and "factory" not in pool]
    return [
        f"tomcat_applications {entry['name']}: Tomcat's pool ignores {old}. Write {new}"
        for old, new in _RENAMED_POOL_ATTRIBUTES.items()
        if any(old in pool for pool in pools)
    ]
