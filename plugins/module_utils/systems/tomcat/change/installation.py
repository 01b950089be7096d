# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Builds the steps of the tag install for one node. It has one row for programs, and one for all else."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace

from ....pipeline.plan import Step, add_packages
from ..config.catalina.types import Installation, TomcatParams
from ..config.mod_jk.types import TMPFILES_FILE, BalancerParams
from ..types import TomcatNode
from .phases import Applications, Build, Directories, Download, Packages, Phase, Tmpfiles, Units

#: what the checks of the files need
_PROGRAMS = ("Tomcat", "Apache", "mod_jk", "applications")


def plan_programs(node: TomcatNode) -> list[Step]:
    """Return the steps that install Tomcat, Apache, mod_jk and the applications."""
    missing = [name for name in node.validation["missing"] if name in _PROGRAMS]
    if not missing:
        return []
    packages = node.validation["packages"]
    action = f"install {', '.join(missing)}"
    row = Step(Phase.PACKAGES, node.host, action, add_packages("missing", packages), arguments=Packages(names=packages))
    steps = []
    if "mod_ssl" in packages:
        steps.append(replace(row, phase=Phase.DEFAULT_CERTIFICATE, arguments={}))
    tomcat = node.params["tomcat"]
    if tomcat and tomcat["archive"] and "Tomcat" in missing:
        steps += _plan_archive(tomcat, row)
    if node.params["balancer"] and "mod_jk" in missing:
        steps += _plan_build(node.params["balancer"], row)
    if tomcat and node.config["tomcat"] and "applications" in missing:
        arguments = _sort_applications(tomcat, node.config["tomcat"]["installation"], node.validation["applications"])
        steps.append(replace(row, phase=Phase.APPLICATIONS, arguments=arguments))
    # Even if nothing brings the program, the row stays. The test after it then says what is wrong.
    if packages or not steps:
        steps.insert(0, row)
    return steps


def _plan_archive(tomcat: TomcatParams, row: Step) -> Iterator[Step]:
    yield replace(row, phase=Phase.ARCHIVE, arguments={})
    if url := tomcat["archive"].get("url"):
        download = Download(url=url, checksum=tomcat["archive"]["checksum"])
        yield replace(row, phase=Phase.DOWNLOAD_ARCHIVE, arguments=download)


def _plan_build(balancer: BalancerParams, row: Step) -> Iterator[Step]:
    source = balancer["source"]
    yield replace(row, phase=Phase.BUILD, arguments=Build(directory=f"{balancer['build_dir']}/steadfast-build"))
    if source.get("file"):
        yield replace(row, phase=Phase.COPY_SOURCE, arguments={})
    else:
        download = Download(url=source["url"], checksum=source["checksum"])
        yield replace(row, phase=Phase.DOWNLOAD_SOURCE, arguments=download)


def _sort_applications(tomcat: TomcatParams, installation: Installation, names: Sequence[str]) -> Applications:
    applications = Applications(
        directory=tomcat["application_dir"], from_controller=[], from_urls=[], from_node=[], converted=[]
    )
    for name in names:
        archive = installation["archives"][name]
        if archive["file"]:
            applications["from_controller"].append(name)
        elif archive["url"].startswith("file:"):
            applications["from_node"].append(name)
        else:
            applications["from_urls"].append(name)
        if archive["deployed"] != archive["path"]:
            applications["converted"].append(name)
    return applications


def plan_support(node: TomcatNode) -> Iterator[Step]:
    """Yield the steps for the account, the directories and the start at boot."""
    validation = node.validation
    missing = [name for name in validation["missing"] if name not in _PROGRAMS]
    labels = {"tmpfiles": TMPFILES_FILE}
    if tomcat := node.config["tomcat"]:
        labels.update({name: f"{name} {tomcat['user']}" for name in ("user", "group")})
    row = Step(Phase.GROUP, node.host, f"install {', '.join(labels.get(name, name) for name in missing)}", "missing")
    if "group" in missing:
        yield row
    if "user" in missing:
        yield replace(row, phase=Phase.USER)
    if "directories" in missing or validation["needs_second_test"]:
        yield replace(row, phase=Phase.DIRECTORIES, arguments=Directories(needs_test=validation["needs_second_test"]))
    if "tmpfiles" in missing:
        yield replace(row, phase=Phase.TMPFILES, arguments=Tmpfiles(content=validation["tmpfiles"]))
    if "units" in missing:
        yield replace(row, phase=Phase.UNITS, arguments=Units(names=validation["units"]))
