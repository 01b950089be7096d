# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads a web application archive before it is deployed."""

from __future__ import annotations

import contextlib
import io
import re
import zipfile
import zlib
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from typing import Literal
from xml.etree import ElementTree

from .....host.paths import open_regular_file
from .....parsing.limits import MAX_CHARACTERS
from .....parsing.text import TextError
from .....parsing.xml_text import check_xml
from .types import Needs

#: The package of the servlet API; empty if either will do, or if it is not known.
Api = Literal["javax", "jakarta", ""]

_NAME = re.compile(r"[A-Za-z0-9][A-Za-z0-9_.-]*(#[A-Za-z0-9_.-]+)*(##[A-Za-z0-9_.-]+)?")
_JNDI = ("Environment", "Resource", "ResourceLink")


@dataclass(frozen=True)
class Content:
    """What is in an archive. ``context`` is its META-INF/context.xml."""

    is_distributable: bool = False
    errors: list[str] = field(default_factory=list)
    api: Api = ""
    context: ElementTree.Element | None = None
    #: why Tomcat would not replicate its sessions, although its web.xml has <distributable/>
    replication_errors: list[str] = field(default_factory=list)
    needs: Needs | None = None

    def check(self, api: Api) -> list[str]:
        """Return why a Tomcat with this servlet API cannot run it. ``api`` is empty if it is not known yet."""
        if not api or self.api in ("", api):
            return self.errors
        if self.api == "jakarta":
            return ["the archive is built for jakarta.servlet, and needs Tomcat 10 or newer"]
        return [
            "the archive is built for javax.servlet (Tomcat 9), but this Tomcat has jakarta.servlet. "
            "Set 'convert: true' for this application, or install Tomcat 9 with tomcat_archive"
        ]


def to_context_path(name: str) -> str:
    """Return the path of an application without a slash at its end, which is empty for ROOT."""
    path = name.partition("##")[0]
    return "" if path == "ROOT" else "/" + path.replace("#", "/")


def is_valid_name(name: str) -> bool:
    """Return whether Tomcat makes a context path of a name: ROOT, shop, shop#admin for /shop/admin, shop##2."""
    return bool(_NAME.fullmatch(name))


def _read_xml(archive: zipfile.ZipFile, name: str, tag: str) -> ElementTree.Element | None:
    if name not in archive.namelist():
        return None
    if archive.getinfo(name).file_size > MAX_CHARACTERS:
        raise ValueError(f"{name} has {archive.getinfo(name).file_size} bytes, which is too large for a descriptor")
    data = archive.read(name)
    try:
        check_xml(data)
        root = ElementTree.fromstring(data)  # noqa: S314 - within limits; expat loads no external entity
    except TextError as error:
        raise ValueError(f"{name}:{error.line}: {error}") from None
    except ElementTree.ParseError as error:
        raise ValueError(f"{name} is not well-formed: {error}") from None
    if root.tag.rpartition("}")[2] != tag:
        raise ValueError(f"{name} has the root <{root.tag}>, not <{tag}>")
    return root


def _read_classes(archive: zipfile.ZipFile, class_files: Sequence[str]) -> Iterator[bytes]:
    """Yield the application's own classes, then those of its libraries that are in ``class_files``."""
    yield from (archive.read(name) for name in archive.namelist() if name.endswith(".class"))
    for name in archive.namelist():
        if class_files and name.endswith(".jar") and zipfile.is_zipfile(content := io.BytesIO(archive.read(name))):
            with zipfile.ZipFile(content) as jar:
                yield from (jar.read(path) for path in class_files if path in jar.namelist())


def _detect_api(archive: zipfile.ZipFile, descriptor: ElementTree.Element) -> Api:
    """Return the servlet API that an archive needs: javax, jakarta, or '' for either.

    Its classes decide. The old XML namespace alone does not, because many archives for Tomcat 10 still have it.
    """
    tags = [tag for kind in ("listener", "servlet", "filter") for tag in descriptor.iterfind(f".//{{*}}{kind}-class")]
    class_files = [str(tag.text).strip().replace(".", "/") + ".class" for tag in tags]
    class_files = [name for name in class_files if not name.startswith(("org/apache/catalina/", "org/apache/jasper/"))]
    is_old = bool(class_files and re.search(r"/(javaee|j2ee)}", descriptor.tag))
    for code in _read_classes(archive, class_files):
        if b"jakarta/servlet/" in code:
            return "jakarta"
        is_old = is_old or b"javax/servlet/" in code
    return "javax" if is_old else ""


def _check_replication(
    archive: zipfile.ZipFile, descriptor: ElementTree.Element, context: ElementTree.Element | None
) -> list[str]:
    """Return an error for each part of an archive that switches session replication off.

    In these cases Tomcat uses its manager for local sessions, and logs no warning.
    """
    errors = [
        "the <Manager> in META-INF/context.xml replaces that of the cluster. Remove it"
        for manager in ([] if context is None else context.findall("Manager"))
        if manager.get("className", ".StandardManager").endswith(".StandardManager")
    ]
    if descriptor.get("metadata-complete") == "true":
        return errors
    ordering = descriptor.find("{*}absolute-ordering")
    has_all = ordering is None or ordering.find("{*}others") is not None
    included = [str(name.text).strip() for name in descriptor.iterfind("{*}absolute-ordering/{*}name")]
    for name, fragment in _read_fragments(archive):
        is_merged = has_all or fragment.findtext("{*}name", "").strip() in included
        if is_merged and fragment.find("{*}distributable") is None:
            errors.append(
                f"the web-fragment.xml of {name} has no <distributable/>, which switches it off for the application. "
                "Add it there, or leave the fragment out with <absolute-ordering> in web.xml"
            )
    return errors


def _read_fragments(archive: zipfile.ZipFile) -> Iterator[tuple[str, ElementTree.Element]]:
    """Yield each library that has a web-fragment.xml, with that file. Raises ValueError."""
    for name in archive.namelist():
        if re.fullmatch(r"WEB-INF/lib/[^/]+\.jar", name) and zipfile.is_zipfile(
            content := io.BytesIO(archive.read(name))
        ):
            with zipfile.ZipFile(content) as jar:
                fragment = _read_xml(jar, "META-INF/web-fragment.xml", "web-fragment")
            if fragment is not None:
                yield name, fragment


@contextlib.contextmanager
def open_archive(path: str) -> Iterator[zipfile.ZipFile]:
    """Open a WAR or a JAR, which may be another account's. Raises BadZipFile and OSError."""
    with open_regular_file(path) as file, zipfile.ZipFile(file) as archive:
        yield archive


def inspect_archive(path: str, is_thorough: bool = True) -> Content:
    """Read an archive; its faults are in ``errors``. ``is_thorough``: test the checksum of each file in it."""
    try:
        with open_archive(path) as archive:
            if is_thorough and (broken := archive.testzip()):
                raise ValueError(f"{broken} in the archive is damaged. Build the archive again")
            web_xml = _read_xml(archive, "WEB-INF/web.xml", "web-app")
            descriptor = ElementTree.Element("web-app") if web_xml is None else web_xml
            context = _read_xml(archive, "META-INF/context.xml", "Context")
            is_distributable = descriptor.find("{*}distributable") is not None
            errors = _check_replication(archive, descriptor, context) if is_distributable and is_thorough else []
            needs = add_context_needs(parse_needs(descriptor), context)
            return Content(is_distributable, [], _detect_api(archive, descriptor), context, errors, needs)
    except ValueError as error:
        return Content(errors=[str(error)])
    except (zipfile.BadZipFile, zlib.error, OSError, EOFError, RuntimeError) as error:
        return Content(errors=[f"the file is not a web application archive: {error}"])


def parse_needs(descriptor: ElementTree.Element) -> Needs:
    """Return what a web.xml expects."""
    cookie = descriptor.findtext("{*}session-config/{*}cookie-config/{*}name", "").strip()
    method = descriptor.findtext("{*}login-config/{*}auth-method", "").strip()
    return Needs(cookie=cookie, has_login=method in ("BASIC", "DIGEST", "FORM", "CLIENT-CERT"), has_realm=False)


def add_context_needs(needs: Needs, context: ElementTree.Element | None) -> Needs:
    """Return the needs of an application with this <Context>, which wins over web.xml."""
    if context is None:
        return needs
    return Needs(
        cookie=context.get("sessionCookieName") or needs["cookie"],
        has_login=needs["has_login"],
        has_realm=needs["has_realm"] or context.find("Realm") is not None,
    )


def merge_contexts(rendered: ElementTree.Element, packed: ElementTree.Element) -> ElementTree.Element:
    """Return a rendered context with the entries of the archive's own. Of two with one name, the rendered one wins."""

    def identify_element(child: ElementTree.Element) -> tuple[str, str]:
        return "JNDI" if child.tag in _JNDI else child.tag, child.get("name", "")

    attributes = {name: value for name, value in packed.attrib.items() if name != "path"}
    root = ElementTree.Element("Context", {**attributes, **rendered.attrib})
    root.extend(
        [*(child for child in packed if identify_element(child) not in map(identify_element, rendered)), *rendered]
    )
    return root
