# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the metadata of a resource or fence agent, and checks parameters against it."""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping
from dataclasses import dataclass, field
from xml.etree.ElementTree import Element, ParseError, fromstring

from .....pipeline.errors import ValidationError, suggest
from .checks import require_duration, require_known
from .schema import FENCE_PARAMETERS, normalize_role, parse_boolean

_AGENT_NAME = re.compile(r"(?:ocf:(?P<provider>[\w.-]+)|systemd|lsb|service|stonith):(?P<type>[^:\s]+)")
#: Fence agents accept either name of each pair.
_ALIASES = ({"ip", "ipaddr"}, {"username", "login"}, {"password", "passwd"}, {"plug", "port"})


@dataclass(frozen=True)
class Parameter:
    """A parameter of an agent. ``type`` is the agent's word, such as integer or select."""

    type: str = "string"
    required: bool = False
    choices: tuple[str, ...] = ()


@dataclass(frozen=True)
class Action:
    """An action that an agent recommends. A field is empty if the agent does not set it."""

    name: str
    interval: str = ""
    timeout: str = ""
    role: str = ""
    depth: str = ""


@dataclass(frozen=True)
class Agent:
    """The metadata of an agent."""

    name: str
    parameters: Mapping[str, Parameter] = field(default_factory=dict)
    actions: tuple[Action, ...] = ()

    @property
    def is_fence_agent(self) -> bool:
        """Whether this is a fence agent, that is of the class stonith."""
        return self.name.startswith("stonith:")


def split_agent_name(path: str, name: str) -> dict[str, str]:
    """Return the XML attributes class, provider and type for an agent's name. Raises ValidationError."""
    match = _AGENT_NAME.fullmatch(name)
    if match is None:
        raise ValidationError(
            f"{path}: invalid agent {name!r}. Use ocf:PROVIDER:TYPE, systemd:UNIT, lsb:SCRIPT or stonith:AGENT"
        )
    return {"class": name.partition(":")[0], **{key: value for key, value in match.groupdict().items() if value}}


def parse_metadata(name: str, output: str) -> Agent:
    """Parse the output of ``crm_resource --show-metadata``. Raises ValidationError."""
    end_tag = "</resource-agent>"
    try:
        root = fromstring(output[output.find("<resource-agent") : output.rfind(end_tag) + len(end_tag)])  # noqa: S314 - from Pacemaker's own tool
    except ParseError as error:
        raise ValidationError(f"cannot read the metadata of the agent {name}: {error}") from None
    parameters = {element.get("name", ""): _parse_parameter(element) for element in root.iter("parameter")}
    return Agent(name, parameters, tuple(map(_parse_action, root.iter("action"))))


def _parse_parameter(element: Element) -> Parameter:
    content = element.find("content")
    return Parameter(
        type="string" if content is None else content.get("type", "string"),
        # the successor of a deprecated parameter is required instead
        required=element.get("required") == "1" and element.get("deprecated") != "1",
        choices=tuple(option.get("value", "") for option in element.findall("content/option")),
    )


def _parse_action(element: Element) -> Action:
    return Action(
        name=element.get("name", ""),
        interval=element.get("interval", ""),
        timeout=element.get("timeout", ""),
        role=normalize_role(element.get("role", "")),
        depth=element.get("depth", ""),
    )


def check_parameters(path: str, agent: Agent, parameters: Mapping[str, str], implied: Collection[str]) -> None:
    """Raise ValidationError for a parameter that is unknown, missing or of the wrong type.

    ``implied`` are parameters that the agent gets anyway: from Pacemaker, or as secrets that stay in the CIB.
    """
    if parameters and not agent.name.startswith(("ocf:", "stonith:")):
        raise ValidationError(f"{path}.{min(parameters)}: {agent.name} takes no parameters. Remove them")
    for name, value in parameters.items():
        if agent.is_fence_agent and name in FENCE_PARAMETERS:
            continue
        if name not in agent.parameters:
            raise ValidationError(f"{path}: {agent.name} has no parameter {suggest(name, sorted(agent.parameters))}")
        _check_parameter_type(f"{path}.{name}", agent.parameters[name], value)
        if agent.is_fence_agent:
            _check_fence_parameter(f"{path}.{name}", agent.parameters[name], value)
    present = {*parameters, *implied}
    present.update(*(aliases for aliases in _ALIASES if aliases & present))
    for name, parameter in agent.parameters.items():
        if parameter.required and name not in present:
            raise ValidationError(f"{path}.{name}: is required by {agent.name}. Add this parameter")


def _check_fence_parameter(path: str, parameter: Parameter, value: str) -> None:
    """Raise ValidationError for what Pacemaker would take, but the library of the fence agents does not."""
    if parameter.type == "second" and not value.strip().isdecimal():
        raise ValidationError(f"{path}: must be seconds without a unit, such as 10, not {value!r}")
    if parameter.type == "boolean" and value.lower() in ("y", "n", "t", "f"):
        raise ValidationError(f"{path}: must be true or false. A fence agent ignores {value!r}")


def _check_parameter_type(path: str, parameter: Parameter, value: str) -> None:
    """Raise ValidationError unless a value has the type that the agent's metadata gives its parameter."""
    if parameter.type == "integer" and not re.fullmatch(r"[+-]?\d+", value.strip()):
        raise ValidationError(f"{path}: must be a whole number, not {value!r}")
    if parameter.type in ("second", "time"):
        require_duration(path, value)
    if parameter.type == "boolean" and parse_boolean(value) is None and value.lower() not in ("t", "f"):
        raise ValidationError(f"{path}: must be true or false, not {value!r}")
    if parameter.type == "select" and parameter.choices:
        require_known(path, "value", value, parameter.choices)
