# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The data about balancers."""

from __future__ import annotations

from typing import TypedDict

from .....checkpoint.types import Restore
from .....host.client import Endpoint
from .....pipeline.rendered_files import RenderedFile
from ..catalina.types import Fault, Source

#: directive of workers.properties -> its value, both in their present spelling
Directives = dict[str, str]
#: worker -> its directives, always with ``type``
Workers = dict[str, Directives]
#: Pattern -> worker. A pattern that starts with ! is an exception, and its worker may be * for any.
Rules = dict[str, str]

#: see ``BalancerConfig.lock_dir``
TMPFILES_FILE = "/etc/tmpfiles.d/steadfast-apache2.conf"


class Layout(TypedDict):
    """Where a distribution has Apache. The user writes the files of the role relative to ``config_dir``."""

    #: The directory of Apache's configuration.
    config_dir: str
    #: The main configuration file.
    main_file: str
    #: The file with the settings of mod_jk.
    conf_file: str
    #: The file that loads mod_jk.
    load_file: str
    #: The file in which the role keeps its checksum, and the ``Listen`` lines that no other file has.
    generated_file: str
    #: The directory of the sites.
    sites_dir: str
    #: What the file name of each site has before ``steadfast-``.
    site_prefix: str
    #: The directory of ``workers.properties``, ``uriworkermap.properties`` and certificates.
    data_dir: str
    #: The value for ``JkShmFile``.
    shm_file: str
    #: The directory of Apache's modules.
    modules_dir: str
    #: The directory of Apache's logs.
    log_dir: str
    #: The program.
    binary: str
    #: The systemd unit.
    service_name: str


class Mount(TypedDict):
    """A pattern and its worker."""

    #: The pattern, such as ``/shop/*``.
    path: str
    #: The name of the worker. In an exception, ``*`` means any worker.
    worker: str


class Tls(TypedDict, total=False):
    """``tls`` of a site."""

    #: The file of the certificate. The role writes it if the site has the certificate as text.
    certificate_file: str
    #: The file of the key. The role writes it if the site has the key as text.
    key_file: str
    #: The certificate as PEM text, if the site has it so.
    certificate: str
    #: The key as PEM text, if the site has it so.
    key: str
    #: The HTTP port whose users are redirected, if there is one.
    redirect_from_port: int


class Site(TypedDict):
    """An entry of ``mod_jk_sites``. It keeps all keys of the entry, also those that are not listed here."""

    #: Its name.
    name: str
    #: The name of the virtual host, or an empty text.
    server_name: str
    #: More names.
    server_aliases: list[str]
    #: Its address, or ``*``.
    address: str
    #: Its port.
    port: int
    #: Its TLS settings; empty for plain HTTP.
    tls: Tls
    #: The directory that Apache serves itself, or an empty text.
    document_root: str
    #: Lines for the virtual host.
    extra: str
    #: Whether the health check asks for its pages.
    verify: bool
    #: The mounts as they were written. Use ``computed.mounts``.
    mounts: list[Mount]
    #: The exceptions as they were written. Use ``computed.unmounts``.
    unmounts: list[Mount]
    #: The name of its file.
    file_name: str
    #: Its own HTTPS URL, if it has ``tls.redirect_from_port``.
    redirect_url: str


class VerifyPage(TypedDict, total=False):
    """An entry of ``mod_jk_verify_pages``."""

    path: str
    host: str
    address: str
    port: int
    requests: int
    sticky: bool
    replicated: bool
    session: bool
    read: str


class LiveSecret(TypedDict):
    """A secret in the workers.properties that is on the balancer now."""

    route: str
    secret: str


class BalancerParams(TypedDict):
    """The variables of a balancer that Python needs. References are resolved, and directives are checked."""

    host: str
    secret: str
    balancer: str
    status_worker: str
    worker_options: Directives
    balancer_options: Directives
    #: what the template itself writes of these two variables
    written_worker_options: Directives
    written_balancer_options: Directives
    worker_overrides: Workers
    #: ``mod_jk_workers`` and ``mod_jk_properties``, without the workers that are only referenced
    added_workers: Workers
    #: in the order in which Apache reads them
    sites: list[Site]
    uri_map: list[Mount]
    verify_pages: list[VerifyPage]
    layout: Layout
    source: Source
    build_dir: str
    packages: list[str]
    #: Those of the distribution. "source" builds mod_jk; beside "apache", the other keys are modules of Apache.
    packages_by_need: dict[str, list[str]]
    #: see ``PackageRequest``
    repositories: list[str]
    #: see ``BalancerConfig``
    lock_dir: str
    modules: list[str]
    disabled_sites: list[str]
    settle_timeout: int
    live_secrets: list[LiveSecret]


class Backend(TypedDict):
    """A Tomcat instance, as a balancer has to speak to it."""

    id: str
    host: str
    #: other names and addresses of its host, in lower case
    aliases: list[str]
    #: the name for its worker
    worker: str
    address: str
    port: int
    route: str
    secret: str
    packet_size: int
    #: its context paths
    paths: list[str]
    #: page that has to answer -> whether its sessions are known to be replicated
    pages: dict[str, bool]
    cluster_enabled: bool
    #: whether it must not get users now
    is_stopped: bool
    #: request attributes of the sites for which it answers 403 until it has restarted
    refused_attributes: list[str]


class BalancerFiles(TypedDict):
    """The files of a balancer in one step of a change."""

    workers: RenderedFile
    uri_map: RenderedFile
    load: RenderedFile
    conf: RenderedFile
    sites: list[RenderedFile]


class BalancerConfig(TypedDict):
    """All that a balancer needs to validate and load its files."""

    layout: Layout
    #: the directory that systemd has to create at boot, or ''
    lock_dir: str
    #: the file that tells it to, or ''
    tmpfiles_file: str
    #: the files for each of ``Values.steps``; step 0 has the final ones
    steps: list[BalancerFiles]
    #: path -> PEM text
    certificates: dict[str, str]
    modules: list[str]
    disabled_sites: list[str]
    module_file: str
    builds_module: bool
    #: its source on the controller, or ''
    source_file: str
    packages: list[str]
    settle_timeout: int
    #: worker -> the instance behind it
    instances: dict[str, str]
    #: workers that reach their instance through a tunnel or a NAT, because the variables give them their own host
    forwarded: list[str]
    #: worker -> the activation that an operator has given it through the status worker
    switched: dict[str, str]
    #: whether an operator has stopped Apache; it is then left as it is
    is_stopped_by_hand: bool


class WorkerUse(TypedDict):
    """A worker that can get users."""

    #: the instance behind it, or '' for a Tomcat outside of the inventory
    instance: str
    activation: str
    #: whether it is mounted without a balancer, so that it cannot be drained
    is_direct: bool


class Page(TypedDict):
    """A page that a balancer has to serve."""

    path: str
    address: str
    port: int
    is_tls: bool
    #: host names to ask for; '' for none
    names: list[str]
    #: On these addresses, Apache ignores the sites of *.
    excluded_addresses: list[str]
    #: whether 401 and 403 may be intended
    may_deny: bool
    #: the lines of its site that may refuse a client
    access_rules: list[str]
    #: of the lines of its site that may send a request elsewhere. The lines themselves may have secrets.
    rewrite_checksum: str
    #: the workers that get its requests
    members: list[str]
    cookie: str
    sticky: bool
    replicated: bool
    #: whether it has to start a session
    session: bool
    requests: int
    #: a page that shows the content of the session, or ''
    read: str


class Duties(TypedDict):
    """What a balancer has to serve."""

    workers: dict[str, WorkerUse]
    pages: list[Page]
    #: whether a site has ``verify: false``
    has_unverified_sites: bool


class ExpectedBalancer(Duties):
    """What a balancer of the role has to serve, and where its files are."""

    layout: Layout


class WorkerState(TypedDict):
    """A worker that gets users now."""

    instance: str
    address: str
    port: int
    route: str
    #: milliseconds until mod_jk gives up on a Tomcat that is silent
    timeout_ms: int
    answers: bool
    #: why it does not answer a ping, or ''
    error: str


class ManualActivation(TypedDict):
    """The activation that an operator has given a worker, and the one in workers.properties."""

    activation: str
    configured: str


class BalancerState(TypedDict):
    """What the Apache of a balancer does."""

    running: bool
    status_url: str
    workers: dict[str, WorkerState]
    switched: dict[str, ManualActivation]
    is_stopped_by_hand: bool
    #: the pages that it has to serve now
    pages: list[Page]
    #: whether a site has ``verify: false``
    has_unverified_sites: bool
    #: the path of each page that gives out a session and keeps it -> the name of its cookie
    session_cookies: dict[str, str]
    #: the paths of the pages for which Tomcat asks for a password
    protected_pages: list[str]
    #: where other hosts reach these pages
    endpoints: list[Endpoint]
    problems: list[str]
    faults: list[Fault]
    #: why it is not known whether it serves
    unverified: list[str]
    not_checked: list[str]


class RestoreApache(TypedDict):
    """The argument of the step restore_apache of the module tomcat_step."""

    layout: Layout
    #: Apache loads its files if this has any.
    restore: Restore
    #: whether a reload would not do
    needs_restart: bool
    #: see ``BalancerConfig``
    switched: dict[str, str]
    #: the workers that must get no users yet
    stopped: list[str]
    timeout: int
