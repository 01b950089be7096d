# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Parses the CIB XML of ``pacemaker_cib_template``, and checks what needs no cluster."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Optional
from xml.etree.ElementTree import Element, TreeBuilder
from xml.parsers import expat

from .....parsing.text import TextError
from .....parsing.xml_text import MalformedError, check_xml, remove_comments
from .....pipeline.errors import ValidationError, suggest
from .....pipeline.rendered_files import RenderedFile, format_location
from .elements import find_secret_owners, get_id, has_rule, list_primitives, read_agent_name
from .schema import FENCING_SWITCHES, READ_ONLY_PROPERTIES, RESOURCE_TAGS, is_secret

#: section -> the tags of its objects
_SECTIONS = {
    "crm_config": ("cluster_property_set",),
    "nodes": ("node",),
    "resources": RESOURCE_TAGS,
    "constraints": ("rsc_location", "rsc_colocation", "rsc_order", "rsc_ticket"),
    "fencing-topology": ("fencing-level",),
    "rsc_defaults": ("meta_attributes",),
    "op_defaults": ("meta_attributes",),
    "alerts": ("alert",),
    "acls": ("acl_role", "acl_target", "acl_group"),
    "tags": ("tag",),
}
#: the objects of the role, and the constraints of a move
_RESERVED_ID_PREFIXES = ("steadfast-", "cli-ban-", "cli-prefer-")


@dataclass(frozen=True)
class CibTemplate:
    """The parsed output of the template."""

    file: RenderedFile
    #: has only the element ``configuration``
    cib: Element
    lines: Mapping[Element, int]

    def list_objects(self, section: str = "*") -> list[Element]:
        """Return the elements directly in a section, or in all sections."""
        return self.cib.findall(f"configuration/{section}/*")

    def locate(self, element: Element) -> str:
        """Return the start of a message about an element."""
        return format_location(self.file, self.lines[element])

    def list_agent_users(self) -> list[Element]:
        """Return the primitives and resource templates that name an agent. In a bundle, the image has the agent."""
        primitives = [primitive.element for primitive in list_primitives(self.list_objects("resources"))]
        templates = self.cib.findall("configuration/resources/template")
        return [element for element in (*templates, *primitives) if element.get("type") and element.get("class")]

    def list_agent_names(self) -> list[str]:
        """Return the agents that the nodes need."""
        return sorted(set(map(read_agent_name, self.list_agent_users())))


def describe_xml(text: str) -> RenderedFile:
    """Return XML that has not come through the role as a rendered file."""
    return RenderedFile(path="cib.xml", template="the option xml", text=text, content=text)


def parse_template(file: Optional[RenderedFile]) -> CibTemplate:
    """Return new elements for a rendered template. Raises ValidationError, which names the line."""
    file = file or describe_xml("")
    cib = Element("cib")
    if not remove_comments(file["text"]).strip():
        return CibTemplate(file, cib, {})
    root, lines = _parse_xml(file)
    cib.append(root)
    template = CibTemplate(file, cib, lines)
    _check_structure(template, root)
    _check_nodes(template)
    _check_properties(template)
    _check_secrets(template)
    return template


def _parse_xml(file: RenderedFile) -> tuple[Element, dict[Element, int]]:
    """Return the root, and the line of each element. A CIB has no text, so text and comments are left out."""
    builder = TreeBuilder()
    parser = expat.ParserCreate()
    lines = {}

    def start_element(tag: str, attributes: dict[str, str]) -> None:
        lines[builder.start(tag, attributes)] = parser.CurrentLineNumber

    def refuse_text(text: str, *_details: object) -> None:
        if text.strip():
            location = format_location(file, parser.CurrentLineNumber)
            raise ValidationError(
                f"{location}: a CIB has only elements. Remove this text, or make it a <!-- comment -->"
            )

    parser.StartElementHandler = start_element
    parser.EndElementHandler = builder.end
    parser.CharacterDataHandler = refuse_text
    parser.StartDoctypeDeclHandler = refuse_text
    try:
        check_xml(file["text"])
    except MalformedError as error:
        raise ValidationError(
            f"{format_location(file, error.line)}: {error}. "
            "Put all into one <configuration>, close each element, and give values the filter 'escape'"
        ) from None
    except TextError as error:
        raise ValidationError(f"{format_location(file, error.line)}: {error}") from None
    parser.Parse(file["text"], True)
    return builder.close(), lines


def _check_structure(template: CibTemplate, root: Element) -> None:
    if root.tag != "configuration":
        raise ValidationError(f"{template.locate(root)}: begins with <{root.tag}>. Begin with <configuration>")
    for section in root:
        if section.tag not in _SECTIONS:
            raise ValidationError(f"{template.locate(section)}: unknown section {suggest(section.tag, _SECTIONS)}")
        for entry in section:
            if entry.tag not in _SECTIONS[section.tag]:
                hint = suggest(entry.tag, _SECTIONS[section.tag])
                raise ValidationError(f"{template.locate(entry)}: <{section.tag}> has no element {hint}")
    for element in root.iter():
        if get_id(element).startswith(_RESERVED_ID_PREFIXES) and element.tag not in ("resource_ref", "obj_ref"):
            raise ValidationError(f"{template.locate(element)}: the id {get_id(element)} is reserved. Choose another")
    resources = [element for element in root.findall("resources//*") if element.tag in RESOURCE_TAGS]
    for element in (*template.list_objects(), *resources):
        attribute = "uname" if element.tag == "node" else "id"
        if not element.get(attribute):
            raise ValidationError(f"{template.locate(element)}: <{element.tag}> needs the attribute {attribute}")


def _check_nodes(template: CibTemplate) -> None:
    """Agents and operators write into the sets of a node, too. So only single pairs can be merged there."""
    for attribute_set in template.cib.findall("configuration/nodes/node/*"):
        if attribute_set.tag not in ("instance_attributes", "utilization") or has_rule(attribute_set):
            raise ValidationError(
                f"{template.locate(attribute_set)}: a node takes only instance_attributes and utilization, "
                "without a rule. Put the rule into the constraint that reads the attribute"
            )


def _check_properties(template: CibTemplate) -> None:
    for pair in template.cib.findall("configuration/crm_config/*/nvpair"):
        if pair.get("name") in FENCING_SWITCHES | READ_ONLY_PROPERTIES:
            raise ValidationError(
                f"{template.locate(pair)}: {pair.get('name')} is set by the role or the cluster. Remove it. "
                "To disable fencing, see pacemaker_without_fencing"
            )


def _check_secrets(template: CibTemplate) -> None:
    owners = find_secret_owners(template.cib)
    for owner in template.cib.iter():
        for pair in owner.findall("instance_attributes/nvpair"):
            if is_secret(name := pair.get("name", "")):
                key = get_id(owner) if owner in owners else "RESOURCE"
                raise ValidationError(
                    f"{template.locate(pair)}: {name} looks like a secret, and would be shown in logs and diffs. "
                    f"Move it to pacemaker_secrets.{key}.{name}"
                )
