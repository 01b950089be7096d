# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks the variables of a balancer."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from dataclasses import replace

from .....pipeline.errors import ErrorMessage, ValidationError, raise_errors
from .....pipeline.types import Variables
from ..catalina.applications import check_local_file
from ..lines import Remarks, split_text
from . import schema
from .layout import build_layout, get_workers_file
from .mounts import parse_mount
from .sites import parse_sites
from .types import BalancerParams, Directives, Layout, LiveSecret
from .workers_parser import (
    Property,
    Section,
    build_worker,
    build_workers,
    parse_workers,
    read_properties,
    resolve_references,
)

_WORKER_NAME = re.compile(r"[A-Za-z0-9_-]{1,60}")
#: The role writes these directives for each worker, because they depend on its Tomcat or on other workers.
COMPUTED_DIRECTIVES = (
    "host",
    "port",
    "route",
    "secret",
    "max_packet_size",
    "activation",
    "redirect",
    "balance_workers",
)


def parse_balancer_params(
    variables: Variables, read_node_file: Callable[[str], bytes]
) -> tuple[BalancerParams, list[str]]:
    """Return the params and the warnings of a balancer. The variables have their prefix. Raises ValidationError."""
    balancer = _check_worker_name("mod_jk_balancer", variables["mod_jk_balancer"])
    status_worker = _check_worker_name("mod_jk_status_worker", variables["mod_jk_status_worker"])
    if balancer == status_worker:
        raise ValidationError(
            ErrorMessage(f"mod_jk_status_worker and mod_jk_balancer are both {balancer}. Rename one", "conflict")
        )
    distribution = variables["__mod_jk_distribution"]
    layout = build_layout(distribution["layout"], variables["mod_jk_layout"])
    sites = parse_sites(variables["mod_jk_sites"], layout["site_prefix"])
    uri_map = [parse_mount("mod_jk_uri_map", entry) for entry in variables["mod_jk_uri_map"]]

    properties = read_properties(split_text(variables["mod_jk_properties"], "mod_jk_properties, line "))
    sections = properties.group_sections()
    for entry in variables["mod_jk_workers"]:
        name = _check_worker_name("mod_jk_workers", str(entry.get("name") or ""))
        if f"worker.{name}" in sections:
            raise ValidationError(
                ErrorMessage(
                    f"mod_jk_workers: {name} is listed twice, here or in mod_jk_properties. Remove one", "duplicate"
                )
            )
        directives = {key: value for key, value in entry.items() if key != "name"}
        sections[f"worker.{name}"] = _to_section(f"mod_jk_workers {name}", directives or {"type": "ajp13"})
    # Options are sections too, so that a worker that only they reference counts as a template.
    sections["<worker options>"] = _to_section("mod_jk_worker_options", variables["mod_jk_worker_options"])
    sections["<balancer options>"] = _to_section(
        "mod_jk_balancer_options", {**variables["mod_jk_balancer_options"], "type": "lb"}
    )
    for name, directives in variables["mod_jk_worker_overrides"].items():
        sections[f"<overrides {name}>"] = _to_section(f"mod_jk_worker_overrides {name}", directives)
    _accept_former_spellings(sections)
    mounted = [mount["worker"] for mount in (*uri_map, *(mount for site in sites for mount in site["mounts"]))]
    added = build_workers(properties, sections, [*mounted, *(word for site in sites for word in site["extra"].split())])
    raise_errors(added.errors)

    def resolve_directives(prefix: str) -> Directives:
        return build_worker("", resolve_references(sections[prefix], sections), "", added.remarks).directives

    if not (variables["mod_jk_source"] or variables["mod_jk_packages"] or "jk" in distribution["packages"]):
        raise ValidationError(
            ErrorMessage(
                "mod_jk_source is not set, but this distribution has no package of mod_jk. "
                "Set mod_jk_source, or mod_jk_packages",
                "missing",
            )
        )
    source = variables["mod_jk_source"].copy()
    if source.get("file"):
        source["file"] = check_local_file("mod_jk_source", source["file"], source["checksum"])[0]
    params = BalancerParams(
        host=variables["host"],
        secret=variables["mod_jk_secret"] or "",
        balancer=balancer,
        status_worker=status_worker,
        worker_options=resolve_directives("<worker options>"),
        balancer_options=resolve_directives("<balancer options>"),
        written_worker_options=select_plain_directives(variables["mod_jk_worker_options"], "ajp13"),
        written_balancer_options=select_plain_directives(variables["mod_jk_balancer_options"], "lb"),
        worker_overrides={
            name: resolve_directives(f"<overrides {name}>") for name in variables["mod_jk_worker_overrides"]
        },
        added_workers={
            _check_worker_name(worker.where, name): worker.directives for name, worker in added.workers.items()
        },
        sites=sites,
        uri_map=uri_map,
        verify_pages=variables["mod_jk_verify_pages"],
        layout=layout,
        source=source,
        build_dir=variables["mod_jk_build_dir"],
        packages=variables["mod_jk_packages"],
        packages_by_need=distribution["packages"],
        repositories=distribution["repositories"],
        lock_dir=distribution["lock_dir"],
        modules=variables["mod_jk_modules"],
        disabled_sites=variables["mod_jk_disabled_sites"],
        settle_timeout=variables["mod_jk_settle_timeout"],
        live_secrets=_read_live_secrets(layout, read_node_file),
    )
    return params, added.remarks.format()


def select_plain_directives(options: Mapping[str, object], worker_type: str) -> Directives:
    """Return the directives of a variable that a template can write as they are, in the spelling of mod_jk.

    It leaves out ``reference``, ``mount`` and ``COMPUTED_DIRECTIVES``. Raises ValidationError.
    """
    section = _to_section("options", {**options, "type": worker_type, "reference": None})
    directives = build_worker("", section, "", Remarks()).directives
    return {name: value for name, value in directives.items() if name not in ("type", "mount", *COMPUTED_DIRECTIVES)}


def _check_worker_name(where: str, name: str) -> str:
    if not _WORKER_NAME.fullmatch(name):
        raise ValidationError(
            ErrorMessage(
                f"{where}: the name of a worker has letters, digits, - and _ only, not {name!r}", "bad-character"
            )
        )
    return name


def _to_section(where: str, directives: object) -> Section:
    if not isinstance(directives, Mapping):
        raise ValidationError(
            ErrorMessage(f"{where}: must be a dictionary of directives, such as {{activation: stopped}}", "wrong-type")
        )
    return {
        key: Property(key, ",".join(map(str, value)) if isinstance(value, list) else str(value), where, is_strict=True)
        for key, value in directives.items()
        if value is not None
    }


def _accept_former_spellings(sections: Mapping[str, Section]) -> None:
    """Correct a reference without ``worker.``, and balanced_workers that are joined with a star, in place.

    The role writes these workers again. So it can accept two spellings that mod_jk would not.
    """
    for section in sections.values():
        if (reference := section.get("reference")) and reference.value not in sections:
            section["reference"] = replace(reference, value=f"worker.{reference.value.removeprefix('worker.')}")
        if members := section.get("balanced_workers"):
            section["balanced_workers"] = replace(
                members, value=",".join(schema.split_list(members.value.replace("*", ",")))
            )


def _read_live_secrets(layout: Layout, read_node_file: Callable[[str], bytes]) -> list[LiveSecret]:
    """Return the route and the AJP secret of each worker in the node's present workers.properties.

    A Tomcat keeps its old secret until its restart.
    """
    parsed = parse_workers(split_text(read_node_file(get_workers_file(layout)).decode(errors="replace"), ""))
    secrets = [
        LiveSecret(route=worker.route, secret=parsed.get_secret(name)) for name, worker in parsed.workers.items()
    ]
    return [entry for entry in secrets if entry["secret"]]
