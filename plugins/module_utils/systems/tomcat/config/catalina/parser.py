# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Parses server.xml, context files and the environment file of an instance."""

from __future__ import annotations

import contextlib
import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import Optional
from xml.etree import ElementTree
from xml.etree.ElementTree import Element
from xml.parsers import expat

from .....host.files import read_optional_bytes
from .....parsing.text import TextError, unify_line_ends
from .....parsing.xml_text import MalformedError, check_xml, decode_xml
from ..ajp_settings import DEFAULT_PACKET_SIZE, hash_secret
from ..ports import Listener
from .types import SEND_FLAGS

_PROPERTY = re.compile(r"\$\{([^{}]*)\}")
#: Interceptors that change or filter messages, and the attributes that decide who can read a message.
_SHARED_INTERCEPTORS = [f"{name}Interceptor" for name in ("Encrypt", "Gzip", "Fragmentation", "Order", "DomainFilter")]
_SHARED = ("address", "port", "domain", "encryptionAlgorithm")
#: An assignment of systemd's EnvironmentFile. Source: systemd.exec(5).
_ASSIGNMENT = re.compile(
    r"""^[ \t]*(\w+)[ \t]*=[ \t]*((?:"(?:[^"\\]|\\.)*"[ \t]*|'[^']*'[ \t]*)*)((?:[^\\\n]|\\.)*)""",
    re.MULTILINE | re.DOTALL,
)
#: A comment gives an empty group.
_JAVA_LINE = re.compile(r"(?m)^[ \t\f]*(?:[#!].*|((?:[^\\\n]|\\[\s\S])*))")
_JAVA_PROPERTY = re.compile(r"((?:[^\\=: \t\f]|\\.)+)[ \t\f]*[=:]?[ \t\f]*(.*)")
_JAVA_ESCAPE = re.compile(r"\\(?:u([0-9A-Fa-f]{4})|(.))")
_JAVA_CONTROLS = {"t": "\t", "n": "\n", "f": "\f", "r": "\r"}


class ParseError(ValueError):
    """A file that cannot be read, or not checked. ``line`` is 0 if the whole file is meant."""

    def __init__(self, message: str, line: int = 0, *, is_malformed: bool = False) -> None:
        super().__init__(message)
        self.line = line
        #: whether Tomcat cannot read it either
        self.is_malformed = is_malformed


@dataclass(frozen=True)
class Document:
    """An XML file, and the line on which each element starts."""

    root: Element
    lines: Mapping[Element, int]


@dataclass(frozen=True)
class Server:
    """What balancers and peers depend on in a server.xml."""

    document: Document
    #: of the AJP connector
    address: str
    port: int
    secret: str
    packet_size: int
    attribute_pattern: str
    connector_line: int
    route: str
    engine_line: int
    #: each port that it opens, with its line
    listeners: list[tuple[Listener, int]]
    #: see ``InstanceState.replication``
    replication: list[str]
    peer_timeout_ms: int

    @property
    def session_filters(self) -> list[str]:
        """Each setting that keeps attributes of a session from the peers, as ``name=value``."""
        return [
            f"{name}={manager.get(name)}"
            for manager in self.document.root.iter("Manager")
            for name in ("sessionAttributeNameFilter", "sessionAttributeValueClassNameFilter")
            if manager.get(name, "") not in ("", ".*")
        ]

    @property
    def is_asynchronous(self) -> bool:
        """Whether a user gets a page before the peers have its changes."""
        return any(copies_asynchronously(cluster.attrib) for cluster in self.document.root.iter("Cluster"))

    @property
    def receiver(self) -> Optional[Listener]:
        """Where it receives sessions; None without a cluster."""
        return next((listener for listener, _line in self.listeners if listener.kind == "cluster"), None)


@dataclass(frozen=True)
class Assignment:
    """A variable of the environment file."""

    value: str
    line: int


def copies_asynchronously(attributes: Mapping[str, str]) -> bool:
    """Return whether a <Cluster> with these attributes does not wait for its peers. That is the default."""
    options = attributes.get("channelSendOptions", "8")
    if options.isdecimal():
        return not int(options) & SEND_FLAGS["synchronized_ack"]
    return not any(word.strip() in ("sync", "synchronized_ack") for word in options.split(","))


def parse_xml(text: str) -> Document:
    """Return the elements of an XML text. Raises ParseError."""
    builder = ElementTree.TreeBuilder()
    parser = expat.ParserCreate()
    lines: dict[Element, int] = {}

    def start_element(tag: str, attributes: dict[str, str]) -> None:
        lines[builder.start(tag, attributes)] = parser.CurrentLineNumber

    def refuse_entity(*_arguments: object) -> int:
        message = "an entity includes another file, which the role cannot check. Use Jinja's include instead"
        raise ParseError(message, parser.CurrentLineNumber)

    parser.StartElementHandler = start_element
    parser.EndElementHandler = builder.end
    parser.CharacterDataHandler = builder.data
    parser.ExternalEntityRefHandler = refuse_entity
    with _raising_parse_error():
        check_xml(text)
    parser.Parse(text, True)
    return Document(builder.close(), lines)


def read_xml(path: str) -> str:
    """Return the text of an XML file in any encoding, or '' if it does not exist. Raises ParseError and OSError."""
    data = read_optional_bytes(path)
    with _raising_parse_error():
        return unify_line_ends(decode_xml(data)) if data else ""


@contextlib.contextmanager
def _raising_parse_error() -> Iterator[None]:
    try:
        yield
    except TextError as error:
        raise ParseError(str(error), error.line, is_malformed=isinstance(error, MalformedError)) from None


def parse_properties(data: bytes) -> dict[str, str]:
    """Return the names and values of a file such as catalina.properties. Source: java.util.Properties.load."""

    def resolve_escapes(text: str) -> str:
        return (
            _JAVA_ESCAPE.sub(
                lambda match: chr(int(match[1], 16)) if match[1] else _JAVA_CONTROLS.get(match[2], match[2]), text
            )
            .encode("utf-16", "surrogatepass")
            .decode("utf-16", "replace")
        )

    properties = {}
    for line in _JAVA_LINE.findall(unify_line_ends(data.decode("iso-8859-1"))):
        joined = re.sub(r"\\\n[ \t\f]*|(\\.)", r"\1", line)
        if match := _JAVA_PROPERTY.match(joined):
            properties[resolve_escapes(match[1])] = resolve_escapes(match[2])
    return properties


def parse_environment(text: str) -> dict[str, Assignment]:
    """Return the variables of an environment file, as systemd reads them. The last assignment wins."""
    text = unify_line_ends(text)
    variables = {}
    line = 1
    position = 0
    for match in _ASSIGNMENT.finditer(text):
        line += text.count("\n", position, match.start())
        position = match.start()
        value = ""
        for double, single in re.findall(r""""((?:[^"\\]|\\.)*)"|'([^']*)'""", match[2], re.DOTALL):
            value += single or re.sub(r'\\(["\\`$])|\\\n', r"\1", double)
        value += re.sub(r"\\\n|\\(.)", r"\1", match[3].rstrip())
        variables[match[1]] = Assignment(value, line)
    return variables


def get_java_options(environment: Mapping[str, Assignment]) -> str:
    """Return the options that catalina.sh passes to Java."""
    return " ".join(environment[name].value for name in ("JAVA_OPTS", "CATALINA_OPTS") if name in environment)


def is_ajp(connector: Element) -> bool:
    """Return whether a connector speaks AJP. Its protocol is ``AJP/1.3`` or the name of a class."""
    protocol = connector.get("protocol", "")
    return protocol == "AJP/1.3" or ".ajp." in protocol


class _AttributeReader:
    """Reads attributes as Tomcat does: ``${name}`` and ``${name:-default}`` are Java's system properties."""

    def __init__(self, document: Document, java_options: str) -> None:
        self._lines = document.lines
        # The shell of catalina.sh removes the backslashes.
        properties = re.findall(r"(?<!\S)-D([^\s=]+)=(\S*)", java_options)
        self._properties = {name: re.sub(r"\\(.)", r"\1", value) for name, value in properties}

    def get_text(self, element: Element, name: str, default: str = "") -> str:
        def expand_property(match: re.Match[str]) -> str:
            key, separator, fallback = match[1].partition(":-")
            if key not in self._properties and not separator:
                raise ParseError(
                    f"{name} of <{element.tag}> uses a property that the role cannot check. Set the property with -D "
                    "in tomcat_java_options, or write the value",
                    self._lines[element],
                )
            return str(self._properties.get(key, fallback))

        return _PROPERTY.sub(expand_property, element.get(name, default))

    def get_number(self, element: Element, name: str, default: int) -> int:
        text = self.get_text(element, name, str(default))
        if not re.fullmatch(r"-?\d+", text):
            raise ParseError(f"{name} of <{element.tag}> must be a number, not {text!r}", self._lines[element])
        return int(text)


def parse_server(text: str, environment_text: str = "") -> Server:
    """Return the settings of a server.xml. Raises ParseError, also if it has no AJP connector."""
    document = parse_xml(text)
    root = document.root
    reader = _AttributeReader(document, get_java_options(parse_environment(environment_text)))
    service = next((service for service in root.iterfind("Service") if any(map(is_ajp, service))), None)
    engine = None if service is None else service.find("Engine")
    if root.tag != "Server" or service is None or engine is None:
        raise ParseError('the file has no <Service> with an <Engine> and a <Connector protocol="AJP/1.3">. Add one')
    connector = next(filter(is_ajp, service))
    return Server(
        document=document,
        address=reader.get_text(connector, "address", "127.0.0.1"),
        port=reader.get_number(connector, "port", -1) + reader.get_number(root, "portOffset", 0),
        secret=reader.get_text(connector, "secret") or reader.get_text(connector, "requiredSecret"),
        packet_size=reader.get_number(connector, "packetSize", DEFAULT_PACKET_SIZE),
        attribute_pattern=connector.get("allowedRequestAttributesPattern", ""),
        connector_line=document.lines[connector],
        route=reader.get_text(engine, "jvmRoute"),
        engine_line=document.lines[engine],
        listeners=_list_listeners(document, reader),
        replication=_describe_replication(engine, reader),
        peer_timeout_ms=_compute_peer_timeout_ms(engine, reader),
    )


def _compute_peer_timeout_ms(engine: Element, reader: _AttributeReader) -> int:
    """Return how long a request may wait for a cluster peer that does not answer, or 0 without a cluster.

    The sender gives up on a silent peer, and then TcpFailureDetector tries to connect. The defaults are Tomcat's.
    """
    if engine.find(".//Cluster") is None:
        return 0
    detectors = [
        entry for entry in engine.iter("Interceptor") if entry.get("className", "").endswith("FailureDetector")
    ]
    # ParallelNioSender looks at its timeout only every five seconds, and no attribute changes that.
    sender_ms = max([5000, *(reader.get_number(entry, "timeout", 3000) for entry in engine.iter("Transport"))])
    return sender_ms + max((reader.get_number(entry, "connectTimeout", 1000) for entry in detectors), default=0)


def _describe_replication(engine: Element, reader: _AttributeReader) -> list[str]:
    """Return the settings that peers must agree on. The parent of <Cluster> is part of the name of each manager."""
    settings = []
    for parent in engine.iter():
        for cluster in parent.findall("Cluster"):
            settings.append(f"<Cluster> in <{parent.tag}>")
            for element in cluster.iter():
                name = reader.get_text(element, "className").rpartition(".")[2]
                if element.tag in ("Cluster", "Manager", "Membership") or name in _SHARED_INTERCEPTORS:
                    attributes = [f"{key}={reader.get_text(element, key)}" for key in _SHARED if key in element.attrib]
                    key_mark = hash_secret(element.get("encryptionKey", ""))
                    settings.append(" ".join([name, *attributes, *([f"key={key_mark}"] if key_mark else [])]))
    return settings


def _list_listeners(document: Document, reader: _AttributeReader) -> list[tuple[Listener, int]]:
    root = document.root
    listeners = []
    offset = reader.get_number(root, "portOffset", 0)

    def add_listener(kind: str, element: Element, default_address: str, default_port: int, port_offset: int) -> None:
        address = reader.get_text(element, "address", default_address)
        port = reader.get_number(element, "port", default_port)
        if port > 0:
            listener = Listener(kind, "" if address == "auto" else address, port + port_offset)
            listeners.append((listener, document.lines[element]))

    for connector in root.iter("Connector"):
        kind, address = ("ajp", "127.0.0.1") if is_ajp(connector) else ("http", "")
        add_listener(kind, connector, address, -1, offset)
    for cluster in root.iter("Cluster"):
        add_listener("cluster", next(cluster.iter("Receiver"), cluster), "", 4000, 0)
    add_listener("shutdown", root, "127.0.0.1", 8005, offset)
    return listeners
