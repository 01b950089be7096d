# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks the variables of one host, which is a Tomcat host, a balancer, or both."""

from __future__ import annotations

from ....pipeline.errors import ErrorMessage, ValidationError, check_unique, raise_errors, suggest
from ....pipeline.types import HostInput
from ..types import Params
from .catalina.params import parse_tomcat_params
from .mod_jk.params import parse_balancer_params


def parse_params(host_input: HostInput) -> Params:
    """Return the params of one host. The variables of the role mod_jk keep their prefix. Raises ValidationError."""
    variables = host_input.variables
    host = variables["host"]
    is_tomcat = host in variables["members"]
    is_balancer = host in variables["mod_jk_members"]
    # Without any group, verify asks the hosts of the play what they are.
    assumed = [] if variables["members"] or variables["mod_jk_members"] else variables.get("play_hosts", [])
    if not is_tomcat and not is_balancer and not assumed:
        raise ValidationError(
            f"this host is neither in the group {variables['group']!r} nor in {variables['mod_jk_group']!r}. If your "
            "groups have other names, set tomcat_group and mod_jk_group for all hosts. If a cluster runs here that "
            "this role did not make, take it over with steadfast.ha.adopt"
        )
    tomcats = variables["members"] if is_tomcat else variables["mod_jk_tomcats"]
    balancers = variables["mod_jk_members"] if is_balancer else variables["balancers"]
    members = list(dict.fromkeys(tomcats + balancers + assumed))
    absent = variables["absent_members"] + variables["mod_jk_absent_members"]
    errors = check_unique("tomcat_members", tomcats) + check_unique("mod_jk_members", balancers)
    errors += _check_absent_members(host, absent, members)
    if variables["quiet_seconds"] > variables["drain_seconds"]:
        errors.append(ErrorMessage("tomcat_quiet_seconds must not be more than tomcat_drain_seconds", "conflict"))
    for name, source in (("tomcat_archive", variables["archive"]), ("mod_jk_source", variables["mod_jk_source"])):
        if source and not ((source.get("url") or source.get("file")) and ":" in source.get("checksum", "")):
            errors.append(ErrorMessage(f"{name} needs a source, and a checksum such as sha256:...", "missing"))
    errors += [
        ErrorMessage(f"tomcat_former_units: write {unit}.service", "wrong-format")
        for unit in variables["former_units"]
        if not unit.endswith(".service")
    ]
    raise_errors(errors)

    tomcat, tomcat_warnings = parse_tomcat_params(variables, host_input.read_node_file) if is_tomcat else (None, [])
    balancer, balancer_warnings = (
        parse_balancer_params(variables, host_input.read_node_file) if is_balancer else (None, [])
    )
    secret_file = tomcat["secret_file"] if tomcat else variables["mod_jk_secret_file"]
    return Params(
        host=host,
        members=members,
        absent_members=absent,
        settle_timeout=variables["settle_timeout"],
        tomcats=tomcats,
        balancers=balancers,
        drain_seconds=variables["drain_seconds"],
        quiet_seconds=variables["quiet_seconds"],
        status_url=variables["status_url"],
        service_name=variables["service_name"],
        former_units=variables["former_units"],
        unit_dir=variables["unit_dir"],
        record_file=variables["record_file"],
        declared_secrets={
            "tomcat_ajp_secret": variables["ajp_secret"] or "",
            "mod_jk_secret": variables["mod_jk_secret"] or "",
        },
        stored_secrets={secret_file: host_input.read_node_file(secret_file).decode(errors="replace").strip()},
        tomcat=tomcat,
        balancer=balancer,
        warnings=[*tomcat_warnings, *balancer_warnings],
    )


def _check_absent_members(host: str, absent: list[str], members: list[str]) -> list[str]:
    where = "tomcat_absent_members, mod_jk_absent_members"
    errors: list[str] = [
        ErrorMessage(f"{where}: unknown member {suggest(name, members)}", "unknown-value")
        for name in absent
        if name not in members
    ]
    return errors + (
        [ErrorMessage(f"{where}: {host} is in this run. Remove it from the list", "conflict")] if host in absent else []
    )
