# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Renders the files of a balancer, once for each step of a rolling change."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TypedDict

from .....pipeline.errors import ValidationError, raise_errors
from .....pipeline.render.templates import ComputedT, Render, Template
from .....pipeline.rendered_files import RenderedFile
from ..ajp_settings import DEFAULT_PACKET_SIZE
from ..attributes import remove_sent_attributes
from ..lines import split_rendered
from . import mounts, workers
from .layout import get_workers_file
from .pages import list_pages, list_used_workers
from .parser import ParsedBalancer, parse_rendered
from .schema import split_list
from .types import (
    TMPFILES_FILE,
    Backend,
    BalancerConfig,
    BalancerFiles,
    BalancerParams,
    Directives,
    ExpectedBalancer,
    Layout,
    Mount,
    Rules,
    Site,
    Workers,
)
from .workers_parser import get_endpoint, parse_workers


class TomcatWorker(TypedDict):
    """The worker of a Tomcat of the inventory. During a rolling change it has what that Tomcat runs with."""

    #: Its name.
    name: str
    #: The instance behind it, as ``HOST/NAME``.
    instance: str
    #: The address of the instance.
    host: str
    #: Its AJP port.
    port: int
    #: Its ``jvmRoute``.
    route: str
    #: Its AJP secret.
    secret: str
    #: Its AJP packet size in bytes.
    max_packet_size: int
    #: ``active``, ``disabled`` or ``stopped``. It is ``stopped`` until a new instance has started.
    activation: str
    #: Directives that differ from ``mod_jk_worker_options``: from ``mod_jk_worker_overrides``, ``mod_jk_workers``,
    #: ``mod_jk_properties`` and references.
    options: Directives


class OtherWorker(TypedDict):
    """A balancer, or a worker of ``mod_jk_workers`` or ``mod_jk_properties``."""

    #: Its name.
    name: str
    #: ``ajp13``, ``lb`` or ``status``.
    type: str
    #: The members of a balancer.
    members: list[str]
    #: Its other directives. For ``mod_jk_balancer``, only those that ``mod_jk_balancer_options`` does not show.
    options: Directives


class WorkersValues(TypedDict):
    """``computed`` of workers.properties."""

    #: The workers that sites may use.
    listed: list[str]
    #: One worker or more for each Tomcat instance.
    tomcat_workers: list[TomcatWorker]
    #: The balancers, and the workers that are not in the inventory. An application that only some Tomcats have gets
    #: its own balancer.
    other_workers: list[OtherWorker]
    #: The name of the status worker through which the role drains.
    status_worker: str


class ConfValues(TypedDict):
    """``computed`` of jk.conf."""

    #: The paths of this distribution, with ``mod_jk_layout``.
    layout: Layout
    #: The path of ``workers.properties``.
    workers_file: str
    #: The name of the status worker through which the role drains.
    status_worker: str
    #: The largest AJP packet size of all workers, in bytes.
    packet_size: int


class SiteValues(TypedDict):
    """``computed`` of a site."""

    #: The entry of ``mod_jk_sites`` with all its keys. Entries with one name, address and port are merged.
    site: Site
    #: Its mounts. The users of an application go only to the Tomcats that have it.
    mounts: list[Mount]
    #: Its exceptions.
    unmounts: list[Mount]
    #: The path of ``uriworkermap.properties`` if that has mounts, or an empty text.
    mount_file: str
    #: The largest AJP packet size of all workers, in bytes.
    packet_size: int


class UriMapValues(TypedDict):
    """``computed`` of uriworkermap.properties."""

    #: The mounts of all sites, from ``mod_jk_uri_map`` and from ``mount`` of a worker.
    mounts: list[Mount]
    #: The exceptions of all sites.
    unmounts: list[Mount]


class LoadValues(TypedDict):
    """``computed`` of jk.load."""

    #: The path of the module.
    module_file: str


WORKERS = Template("mod_jk", "workers.properties.j2", WorkersValues, "mod_jk_workers_template")
JK_CONF = Template("mod_jk", "jk.conf.j2", ConfValues, "mod_jk_config_template")
SITE = Template("mod_jk", "site.conf.j2", SiteValues, "mod_jk_site_template")
URI_MAP = Template("mod_jk", "uriworkermap.properties.j2", UriMapValues, "mod_jk_uri_map_template")
JK_LOAD = Template("mod_jk", "jk.load.j2", LoadValues, "mod_jk_load_template")
TEMPLATES = (WORKERS, JK_CONF, SITE, URI_MAP, JK_LOAD)


def render_balancer(
    params: BalancerParams, steps: Sequence[Sequence[Backend]], render: Render
) -> tuple[BalancerConfig, ExpectedBalancer]:
    """Return the files for all steps, and what the balancer has to serve after the last. Raises ValidationError."""
    layout = params["layout"]
    backends = steps[0]
    declared = workers.declare_workers(params, backends)
    # A module that is built gets its own file name, so that a way back finds the former one.
    suffix = "-" + params["source"]["checksum"].rpartition(":")[2][:12] if params["source"] else ""
    module_file = f"{layout['modules_dir']}/mod_jk{suffix}.so"
    load = render(JK_LOAD, LoadValues(module_file=module_file), layout["load_file"])
    render = _cache_results(render)
    sites, certificates = _store_certificates(params["sites"], layout)
    files = [
        _render_step({**params, "sites": sites}, layout, declared, step, load=load, render=render) for step in steps
    ]
    parsed = parse_rendered(files[0])
    raise_errors(parsed.errors)
    connected = workers.connect_workers(declared, backends, params["secret"])
    instances = _match_instances(parsed, connected, backends, params["host"])
    modules = params["modules"] + (["ssl"] if any(site.host.is_tls for site in parsed.sites) else [])
    needed = ["apache", "source" if params["source"] else "jk", *modules]
    config = BalancerConfig(
        layout=layout,
        lock_dir=params["lock_dir"],
        tmpfiles_file=TMPFILES_FILE if params["lock_dir"] else "",
        steps=files,
        certificates=certificates,
        modules=modules,
        disabled_sites=params["disabled_sites"],
        module_file=module_file,
        builds_module=bool(params["source"]),
        source_file=params["source"].get("file", ""),
        packages=params["packages"]
        or [package for name in needed for package in params["packages_by_need"].get(name, [])],
        settle_timeout=params["settle_timeout"],
        instances=instances,
        forwarded=[name for name, directives in declared.items() if {"instance", "host"} <= directives.keys()],
        switched={},
        is_stopped_by_hand=False,
    )
    unverified = [file["path"] for site, file in zip(sites, files[0]["sites"]) if not site["verify"]]
    pages = list_pages(parsed, instances, backends, params["verify_pages"], unverified)
    used = list_used_workers(parsed, instances)
    return config, ExpectedBalancer(layout=layout, workers=used, pages=pages, has_unverified_sites=bool(unverified))


def _cache_results(render: Render) -> Render:
    """Return a render function that renders each file only once for the same values.

    Most files are the same in all steps, and Ansible would compile their templates for each.
    """
    files: dict[tuple[str, str], RenderedFile] = {}

    def render_once(template: Template[ComputedT], computed: ComputedT, path: str) -> RenderedFile:
        key = (path, repr(computed))
        if key not in files:
            files[key] = render(template, computed, path)
        return files[key]

    return render_once


def _store_certificates(sites: Sequence[Site], layout: Layout) -> tuple[list[Site], dict[str, str]]:
    """Return the sites with a file for each certificate and key, and path -> PEM text of the files to write."""
    with_files = list[Site]()
    certificates = {}
    for site in sites:
        tls = site["tls"].copy()
        stem = f"{layout['data_dir']}/{site['name']}"
        if tls.get("certificate"):
            tls["certificate_file"] = f"{stem}.certificate.pem"
            certificates[tls["certificate_file"]] = tls["certificate"].strip() + "\n"
        if tls.get("key"):
            tls["key_file"] = f"{stem}.key.pem"
            certificates[tls["key_file"]] = tls["key"].strip() + "\n"
        with_files.append({**site, "tls": tls})
    return with_files, certificates


def _render_step(
    params: BalancerParams,
    layout: Layout,
    declared: Workers,
    backends: Sequence[Backend],
    *,
    load: RenderedFile,
    render: Render,
) -> BalancerFiles:
    connected = workers.connect_workers(declared, backends, params["secret"])
    status_worker = list(connected)[-1]
    # A new attribute is sent only when all Tomcats allow it.
    refused = {name for backend in backends for name in backend["refused_attributes"]}
    sites: list[Site] = [{**site, "extra": remove_sent_attributes(site["extra"], refused)} for site in params["sites"]]
    # mod_jk applies the mounts of workers.properties to no virtual host, so the role moves them to the mount file.
    shared = [
        mounts.parse_mount(f"worker {name}: mount", f"{path} {name}")
        for name, directives in connected.items()
        for path in split_list(directives.get("mount", ""))
    ] + params["uri_map"]
    plain_rules = [_build_site_rules(site, shared, params) for site in sites]
    narrowed_rules = [mounts.route_by_application(rules, connected, backends) for rules in plain_rules]
    mounted = {name for rules in narrowed_rules for name in rules.values()}
    mounted.update(word for site in sites for word in site["extra"].split())
    workers_file = render(
        WORKERS, _describe_workers(params, connected, mounted, status_worker), get_workers_file(layout)
    )

    # A user's file may lack the balancers for single applications. Then the sites keep the rules as they were written.
    parsed = parse_workers(split_rendered(workers_file))
    has_all = (connected.keys() - declared.keys()) <= parsed.workers.keys()
    site_rules = narrowed_rules if has_all else plain_rules
    packet_size = max([DEFAULT_PACKET_SIZE, *(worker.packet_size for worker in parsed.workers.values())])
    first_rules = site_rules[0] if shared and site_rules else {}
    common = {path: name for path, name in first_rules.items() if all(rules.get(path) == name for rules in site_rules)}
    uri_map_path = f"{layout['data_dir']}/uriworkermap.properties"
    site_files = []
    for site, rules in zip(sites, site_rules):
        site_mounts = _split_rules({path: name for path, name in rules.items() if path not in common})
        values = SiteValues(
            site=site,
            mounts=site_mounts["mounts"],
            unmounts=site_mounts["unmounts"],
            mount_file=uri_map_path if common else "",
            packet_size=packet_size,
        )
        site_files.append(render(SITE, values, f"{layout['sites_dir']}/{site['file_name']}"))
    conf = ConfValues(
        layout=layout, workers_file=workers_file["path"], status_worker=status_worker, packet_size=packet_size
    )
    return BalancerFiles(
        workers=workers_file,
        uri_map=render(URI_MAP, _split_rules(common), uri_map_path),
        load=load,
        conf=render(JK_CONF, conf, layout["conf_file"]),
        sites=site_files,
    )


def _build_site_rules(site: Site, shared: Sequence[Mount], params: BalancerParams) -> Rules:
    where = f"mod_jk_sites {site['name']}" + (" with mod_jk_uri_map" if params["uri_map"] else "")
    rules = mounts.build_rules(where, [*site["mounts"], *shared, *site["unmounts"]], params["balancer"])
    for pattern in rules:
        if mounts.is_useless_exception(rules, pattern):
            raise ValidationError(
                f"{where}: {pattern[1:]} is not mounted to {rules[pattern]}. Write the unmount without a worker"
            )
    return rules


def _split_rules(rules: Rules) -> UriMapValues:
    return UriMapValues(
        mounts=[Mount(path=path, worker=name) for path, name in rules.items() if not path.startswith("!")],
        unmounts=[Mount(path=path[1:], worker=name) for path, name in rules.items() if path.startswith("!")],
    )


def _describe_workers(
    params: BalancerParams, connected: Workers, mounted: set[str], status_worker: str
) -> WorkersValues:
    tomcat_workers = []
    other_workers = []
    for name, directives in connected.items():
        options = {key: value for key, value in directives.items() if key not in ("type", "mount")}
        if "instance" in options:
            tomcat_workers.append(
                TomcatWorker(
                    name=name,
                    instance=options.pop("instance"),
                    host=options.pop("host"),
                    port=int(options.pop("port")),
                    route=options.pop("route"),
                    secret=options.pop("secret"),
                    max_packet_size=int(options.pop("max_packet_size")),
                    activation=options.pop("activation", "active"),
                    options=dict(sorted(options.items() - params["written_worker_options"].items())),
                )
            )
        elif name != status_worker:
            members = split_list(options.pop("balance_workers", ""))
            is_main = name == params["balancer"] and directives["type"] == "lb"
            written = params["written_balancer_options"] if is_main else {}
            options = {key: value for key, value in options.items() if key not in written}
            other_workers.append(OtherWorker(name=name, type=directives["type"], members=members, options=options))
    return WorkersValues(
        listed=[name for name, directives in connected.items() if directives["type"] != "ajp13" or name in mounted],
        tomcat_workers=tomcat_workers,
        other_workers=other_workers,
        status_worker=status_worker,
    )


def _match_instances(
    parsed: ParsedBalancer, connected: Workers, backends: Sequence[Backend], balancer_host: str
) -> dict[str, str]:
    """Return worker -> instance for the rendered workers: by the variables, by host and port, or else by the route."""
    instances = {}
    for name, worker in parsed.workers.workers.items():
        if worker.type != "ajp13":
            continue
        if name in connected and get_endpoint(connected[name]) == worker.endpoint:
            candidates = [connected[name].get("instance", "")]
        else:
            candidates = [
                backend["id"] for backend in backends if workers.points_to(worker.directives, backend, balancer_host)
            ]
            candidates += [backend["id"] for backend in backends if backend["route"] == worker.route]
        if any(candidates):
            instances[name] = candidates[0]
    return instances
