# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks what the role relies on in the rendered files of one balancer. Each message starts with file and line."""

from __future__ import annotations

from .....pipeline.rendered_files import format_location
from ...config.mod_jk.parser import ParsedBalancer
from ...config.mod_jk.types import BalancerFiles


def check_balancer(parsed: ParsedBalancer, files: BalancerFiles) -> list[str]:
    """Return what would keep Apache from the role's workers, or the role from the status worker."""
    if parsed.errors:
        return parsed.errors
    errors = []
    conf = format_location(files["conf"])
    workers_path = files["workers"]["path"]
    if parsed.main.get("jkworkersfile") != workers_path:
        where = next((directive.where for directive in parsed.main.find("jkworkersfile")), conf)
        errors.append(f"{where}: Apache would not read the role's workers. Write JkWorkersFile {workers_path}")
    if parsed.status_site is None:
        errors.append(
            f"{conf}: no <VirtualHost> mounts a status worker that is not read-only. The role needs one to drain "
            "Tomcats. Define it in workers.properties, and mount it here"
        )
    else:
        errors += [
            f"{site.host.where}: port {site.host.port} is that of mod_jk_status. Choose another one"
            for site in parsed.sites
            if site.host.port == parsed.status_site.host.port
        ]
    return errors


def check_document_roots(parsed: ParsedBalancer) -> list[str]:
    """Return a warning for each site whose ``document_root`` needs a rule in its ``extra``."""
    warnings = []
    for site in parsed.sites:
        host = site.host
        directory = host.scope.get("documentroot")
        if directory and not directory.startswith(("/var/www", "/usr/share")) and not host.access_rules:
            warnings.append(
                f"{host.where}: Apache denies {directory} by default. Add a <Directory> with 'Require' to extra"
            )
    return warnings
