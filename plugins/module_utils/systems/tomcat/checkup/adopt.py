# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Turns Tomcats and their balancers into variables and templates.

Instances of the role take the places of the Tomcats, whose files stay untouched. Apache keeps its unit and its sites.
"""

from __future__ import annotations

import os
import re
import shlex
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import NamedTuple
from urllib.parse import quote

from ....catalogue.rule import FoundCluster
from ....host.process_table import BY_HAND_PREFIX
from ....host.secret_lines import is_plain_value, may_be_secret_option
from ....pipeline.adoption import Adoption, Value
from ....pipeline.errors import ValidationError
from ..catalina.edit import add_children, edit_tags, set_attribute
from ..discovery.apache import PACKAGED_WORKERS
from ..mod_jk.params import COMPUTED_DIRECTIVES
from ..mod_jk.workers_parser import get_endpoint
from ..ports import is_wildcard
from .export import ApacheExport, Export, TomcatExport
from .read import Details, TomcatDetails
from .rules import is_worker_of

#: The role's template has other values than mod_jk for what workers.properties does not set.
_DEFAULTS_OF_MOD_JK = {
    "ajp13": {
        "ping_timeout": "10000",
        "socket_connect_timeout": "0",
        "connection_pool_timeout": "0",
        "socket_keepalive": "false",
        "retries": "2",
        "recovery_options": "0",
    },
    "lb": {"recover_time": "60", "error_escalation_time": "30", "max_reply_timeouts": "0"},
}
_HIDDEN_ATTRIBUTE = (
    r"""(?i)(?:secret|pass|password|pwd?|token|key|credentials?|shutdown)\s*=\s*(["'])(?!SHUTDOWN\1)((?:(?!\1).)+)"""
)
#: No name tells whether an application takes the value of an <Environment> or a <Parameter> for a secret.
_APPLICATION_VALUE = r"""\b(?:value|connectionProperties)\s*=\s*(["'])(?!(?:.{0,3}|true|false)\1)((?:(?!\1)[\s\S])+)"""
_HIDDEN_DIRECTIVE = r"(?im)^[\s#]*(?:SetEnv|JkEnvVar|RequestHeader[ \t]+\w+)[ \t]+\S*(?:auth|key|token)\S*[ \t]+(.+)"
_PUBLIC_ENVIRONMENT = re.compile(r"JAVA_HOME|JRE_HOME|HOSTNAME|LANG|LC_\w+|TZ|LD_LIBRARY_PATH")
_MEMBERSHIP_CONTEXT = '<Context path="/.steadfast" docBase="${catalina.base}/conf/membership">'
_STATUS_SITE = """
# The role drains Tomcats through this status worker.
Listen 127.0.0.1:{{ mod_jk_status.port | default(8019) }}
<VirtualHost 127.0.0.1:{{ mod_jk_status.port | default(8019) }}>
    ServerName mod-jk-status
    JkMount /steadfast-status {{ computed.status_worker }}
    <Location />
        # Any local user may read. Only root, who alone can send from a port below 1024, may change a worker.
        <RequireAll>
            Require local
            <RequireAny>
                Require expr "%{REMOTE_PORT} -lt 1024"
                Require expr "%{QUERY_STRING} =~ /^((cmd=(list|show|dump)|(mime|w|sw|opt|re)=[[:alnum:]_.-]*)(&|$))*$/"
            </RequireAny>
        </RequireAll>
    </Location>
</VirtualHost>
"""


class _Tomcat(NamedTuple):
    host: str
    #: where the balancers reach it
    address: str
    details: TomcatDetails
    export: TomcatExport


def adopt_cluster(cluster: FoundCluster[Details], exports: Mapping[str, Export]) -> Adoption:
    """Return the variables of both roles. Raises ValidationError."""
    tomcats = [
        _Tomcat(
            member.host,
            _find_address(cluster, member.label, details),
            details,
            exports[member.label]["tomcat"],
        )
        for member in cluster.members
        if (details := member.details["tomcat"])
    ]
    balancers = [member for member in cluster.members if member.program == "mod_jk"]
    if not tomcats:
        raise ValidationError("no Tomcat of this balancer is in the inventory. Add their hosts")
    secrets = {tomcat.export["secret"] for tomcat in tomcats} - {""}
    if len(secrets) > 1:
        raise ValidationError(
            "the role has one AJP secret for all Tomcats, and these have several. Make them equal first"
        )
    adoption = Adoption("tomcat")
    hosts = list(dict.fromkeys(tomcat.host for tomcat in tomcats))
    adoption.variables = {
        "tomcat_members": hosts,
        "mod_jk_members": [member.host for member in balancers],
        "tomcat_former_units": sorted({tomcat.export["unit"] for tomcat in tomcats}),
        "tomcat_ajp_secret": adoption.add_secret("ajp_secret", secrets.pop()) if secrets else "",
        "tomcat_packages": [],
        "mod_jk_disabled_sites": [],
        "mod_jk_status_worker": "steadfast-status",
        "mod_jk_context_paths": sorted({f"{path}/" for tomcat in tomcats for path in tomcat.details["applications"]}),
        **dict.fromkeys(("mod_jk_manage_selinux", "node_manage_hosts", "node_manage_firewall"), False),
    }
    _set_variables(
        adoption, {host: _declare_host(adoption, [own for own in tomcats if own.host == host]) for host in hosts}
    )
    by_balancer = {}
    for member in balancers:
        export = exports[member.label]["apache"]
        addresses = {
            name: own.address
            for name, worker in member.details["workers"].items()
            for own in tomcats
            if is_worker_of(worker, own.details)
        }
        by_balancer[member.host] = {
            **_declare_workers(adoption, export, addresses),
            **_declare_apache(adoption, member.host, export),
        }
    _set_variables(adoption, by_balancer)
    adoption.notes = [
        "One at a time, each Tomcat is drained, stopped and disabled, and a unit steadfast-tomcat@ starts on its ports",
        "CATALINA_BASE, with logs and work files, is then below tomcat_base_dir. Tomcat's own log goes to the journal",
        "Of the former unit, only user, environment, options of Java and tomcat_unit_extra are taken over",
        "Apache is reloaded. It gets a new workers.properties, in which Tomcats have their addresses and are pinged, "
        "and a status worker at 127.0.0.1:8019",
        *dict.fromkeys(adoption.notes),
    ]
    return adoption


def _set_variables(adoption: Adoption, by_host: Mapping[str, Mapping[str, Value]]) -> None:
    for name in next(iter(by_host.values())):
        adoption.set_by_host(name, {host: variables[name] for host, variables in by_host.items()})


def _find_address(cluster: FoundCluster[Details], label: str, tomcat: TomcatDetails) -> str:
    workers = [
        own for member in cluster.members for own in member.details["workers"].values() if is_worker_of(own, tomcat)
    ]
    if not workers or any(worker["route"] != tomcat["route"] for worker in workers):
        raise ValidationError(
            f"{label}: its jvmRoute must be the route of its worker on each balancer of this run. See the check-up"
        )
    reached = next(address for address in workers[0]["addresses"] if address in tomcat["addresses"])
    return reached if is_wildcard(tomcat["ajp_address"]) else tomcat["ajp_address"]


def _to_template(adoption: Adoption, text: str, *secret_patterns: str) -> str:
    """Return the Jinja that renders to a text, with variables for its secrets."""
    adoption.add_template("draft", text, *secret_patterns)
    return adoption.files.pop("templates/draft.j2")


def _add_template(adoption: Adoption, host: str, name: str, template: str) -> Value:
    """Hosts with the same text share a file."""
    path = f"templates/{name}.j2"
    return adoption.add_file(
        path if adoption.files.get(path, template) == template else f"templates/{host}/{name}.j2", template
    )


def _join_templates(selector: str, templates: Mapping[str, str]) -> str:
    if len(set(templates.values())) == 1:
        return next(iter(templates.values()))
    return "".join(
        f"{{% if {selector} == '{name}' %}}\n{text.rstrip()}\n{{% endif %}}\n" for name, text in templates.items()
    )


def _declare_host(adoption: Adoption, tomcats: Sequence[_Tomcat]) -> dict[str, Value]:
    """Return the variables of a host with these Tomcats. Raises ValidationError."""
    host = tomcats[0].host
    instances = list[Value]()
    templates = {}
    applications = dict[str, Value]()
    settings = [_declare_settings(tomcat) for tomcat in tomcats]
    differing = {name for own in settings for name in own if own[name] != settings[0][name]}
    checksums = {(name, archive[-1]) for own in tomcats for name, archive in own.export["archives"].items()}
    is_plain = all(own.export["is_plain"] for own in tomcats) and len(checksums) == len(dict(checksums))
    shared = set.intersection(*(set(own.export["environment"].items()) for own in tomcats))
    home = tomcats[0].export["home"]
    for tomcat in tomcats if is_plain else map(_leave_applications, tomcats):
        export = tomcat.export
        name = f"ajp-{tomcat.details['port']}" if tomcats[1:] else "main"
        environment = _declare_environment(adoption, export["environment"].items() - shared)
        options = export["java_options"]
        has_secret = _may_have_secret(options, tomcat.details["route"])
        instances.append(
            {
                "name": name,
                "route": tomcat.details["route"],
                "ports": export["ports"],
                "java_options": adoption.add_secret("java_options", options) if has_secret else options,
                "links": export["links"],
                **({"environment": environment} if environment else {}),
                **({"home": export["home"]} if export["home"] != home else {}),
                **({"applications": list(export["archives"])} if tomcats[1:] else {}),
            }
        )
        templates[name] = _convert_server_xml(adoption, tomcat)
        for application, (path, checksum) in export["archives"].items():
            pages = ["/"] if application in export["answering"] else []
            applications[application] = {
                "name": application,
                "url": f"file://{quote(path)}",
                "checksum": f"sha256:{checksum}",
                "pages": pages,
            }
        adoption.notes += _list_notes(export)
    if differing:
        raise ValidationError(
            f"{host}: its Tomcats differ in {', '.join(sorted(differing))}, which the role sets for a whole host. "
            "Restart one with those of the other first"
        )
    # All instances share the unit, so a protection that one lacks has to come last.
    unit_lines = dict.fromkeys(line for own in tomcats for line in own.export["unit_settings"])
    return {
        **settings[0],
        "tomcat_home": home,
        "tomcat_environment": _declare_environment(adoption, shared),
        "tomcat_skeleton_dir": f"{tomcats[0].export['base']}/conf",
        "tomcat_unit_extra": "\n".join(sorted(unit_lines, key=lambda line: line.endswith("=no"))),
        "tomcat_instances": instances,
        "tomcat_applications": list(applications.values()),
        "tomcat_config_template": _add_template(
            adoption, host, "server.xml", _join_templates("computed.instance.name", templates)
        ),
    }


def _may_have_secret(options: str, route: str) -> bool:
    return any(may_be_secret_option(option.removesuffix(f"={route}")) for option in shlex.split(options))


def _leave_applications(tomcat: _Tomcat) -> _Tomcat:
    return tomcat._replace(export={**tomcat.export, "archives": {}, "contexts": {}, "is_plain": False})


def _list_notes(export: TomcatExport) -> Iterator[str]:
    if export["is_plain"]:
        yield "Archives are copied to tomcat_application_dir. Deploy with tomcat_applications, not into webapps"
    else:
        directories = ", ".join(host["appBase"] for host in export["hosts"])
        yield f"The applications in {directories} are left alone. Deploy there as before, not with tomcat_applications"
    for name in export["contexts"]:
        yield f"The application {name} is more than an archive. It stays where it is, as a <Context> in server.xml"
    if export["unit"].startswith(BY_HAND_PREFIX):
        yield f"The Tomcat of {export['base']} will start at boot. If rc.local, cron or a script starts it, remove that"
    if "bin/setenv.sh" in export["links"]:
        yield "setenv.sh is no longer read. Its options and environment are variables now; a CLASSPATH is not"
    for name in export["written_out"]:
        yield f"The template has the value of {name} from catalina.properties, so that the role can check it"
    if export["user"] == "root":
        yield "Tomcat runs as root, and stays so"


def _declare_settings(tomcat: _Tomcat) -> dict[str, Value]:
    export = tomcat.export
    return {
        "tomcat_user": export["user"],
        "tomcat_address": tomcat.address,
        "tomcat_cluster_enabled": bool(tomcat.details["replication"]),
        "tomcat_cluster_address": next(iter(tomcat.details["receiver"]), ""),
    }


def _declare_environment(adoption: Adoption, variables: Iterable[tuple[str, str]]) -> dict[str, Value]:
    return {
        name: value
        if _PUBLIC_ENVIRONMENT.fullmatch(name) or is_plain_value(value)
        else adoption.add_secret("environment", value)
        for name, value in sorted(variables)
    }


def _convert_server_xml(adoption: Adoption, tomcat: _Tomcat) -> str:
    """Return the template of a server.xml. What the role manages comes from ``computed``."""
    export = tomcat.export
    contexts = list(tomcat.export["contexts"].values())
    # The instance has another base. Its conf has links, and its logs are its own.
    text = export["server_xml"]
    text, *contexts = (
        re.sub(r"\$\{catalina\.base\}(?!/logs)", lambda _match: export["base"], own) for own in (text, *contexts)
    )
    if tomcat.details["replication"]:
        contexts.insert(0, f'{_MEMBERSHIP_CONTEXT}<JarScanner scanClassPath="false"/></Context>')
        adoption.notes.append("server.xml gets the context /.steadfast, which has no URL and reports the members")
    children = "".join(f"\n        {context}" for context in contexts)
    hosts = enumerate(export["hosts"])

    def edit_host(tag: str) -> str:
        position, directories = next(hosts)
        if not export["is_plain"]:
            for name, path in directories.items():
                tag = set_attribute(tag, name, path)
        return add_children(tag, children) if position == export["cluster_host"] else tag

    text = edit_tags(text, "Host", edit_host)

    def edit_connector(tag: str) -> str:
        if "ajp" not in tag.lower():
            return tag
        tag = tag.replace(f'address="{tomcat.address}"', 'address="{{ computed.instance.address }}"')
        return re.sub(
            r"""\b(secret|requiredSecret)\s*=\s*("[^"]+"|'[^']+')""", r'\1="{{ computed.ajp_secret | escape }}"', tag
        )

    template = edit_tags(
        _to_template(adoption, text, _HIDDEN_ATTRIBUTE, _APPLICATION_VALUE), "Connector", edit_connector
    )
    receiver = f'address="{"".join(tomcat.details["receiver"][:1])}"'
    template = edit_tags(
        template, "Receiver", lambda tag: tag.replace(receiver, 'address="{{ computed.instance.cluster_address }}"')
    )
    return edit_tags(template, "Engine", lambda tag: set_attribute(tag, "jvmRoute", "{{ computed.instance.route }}"))


def _declare_workers(adoption: Adoption, export: ApacheExport, addresses: Mapping[str, str]) -> dict[str, Value]:
    """Return the variables for workers.properties. ``addresses``: worker -> its Tomcat, if that is adopted."""
    workers: dict[str, dict[str, str]] = {}
    for name, directives in export["workers"].items():
        own = workers[name] = {**_DEFAULTS_OF_MOD_JK.get(directives["type"], {}), **directives}
        if own.get("socket_timeout", "").isdecimal() and "socket_connect_timeout" not in directives:
            own["socket_connect_timeout"] = str(1000 * int(own["socket_timeout"]))
        if name in addresses:
            own.update(host=addresses[name], port=str(get_endpoint(directives)[1]))
            own.pop("secret", None)
        elif "secret" in own:
            own["secret"] = adoption.add_secret("ajp_secret", own["secret"])
    adopted = [workers[name] for name in addresses]
    shared = {
        key: value
        for own in adopted[:1]
        for key, value in own.items()
        if key not in ("type", "mount", *COMPUTED_DIRECTIVES) and all(other.get(key) == value for other in adopted)
    }
    return {
        "mod_jk_balancer": next((name for name, own in workers.items() if own["type"] == "lb"), "loadbalancer"),
        "mod_jk_maintain_seconds": export["maintain_seconds"],
        "mod_jk_worker_options": shared,
        "mod_jk_workers": [
            {"name": name, **{key: value for key, value in own.items() if name not in addresses or key not in shared}}
            for name, own in workers.items()
        ],
    }


def _declare_apache(adoption: Adoption, host: str, export: ApacheExport) -> dict[str, Value]:
    """Return the variables with which the role writes Apache's files in their places. Raises ValidationError."""
    templates = {}
    sites = list[Value]()
    # The role lists a worker that is no balancer only if a site names it.
    direct = [name for name in export["listed"] if export["workers"][name]["type"] == "ajp13"]
    for path, text in export["files"].items():
        directory, file_name = os.path.split(path)
        if path == export["conf_file"]:
            continue
        if os.path.relpath(directory, export["config_dir"]) in ("sites-available", "conf.d") and path.endswith(".conf"):
            name = re.sub(r"[^A-Za-z0-9.-]", "-", file_name.removesuffix(".conf"))
            templates[name] = _to_template(adoption, text, _HIDDEN_DIRECTIVE)
            sites.append(
                {
                    "name": name,
                    "file_name": file_name,
                    "mounts": [],
                    **({"extra": f"# {' '.join(direct)}"} if direct else {}),
                }
            )
        else:
            adoption.notes.append(
                f"{path} is left alone. verify asks for the pages that it mounts only if it knows no others"
            )
    if (set(direct) & set(export["mounted"]) and not sites) or any(
        "mount" in directives for directives in export["workers"].values()
    ):
        raise ValidationError(f"{host}: the role would lose mounts. Move them into the file of a <VirtualHost> first")
    conf = _to_template(adoption, export["files"][export["conf_file"]], _HIDDEN_DIRECTIVE)
    conf = re.sub(r"(?im)^([ \t]*JkWorkersFile)[ \t].*", r"\1 {{ computed.workers_file }}", conf)
    for name in PACKAGED_WORKERS:
        if name not in export["listed"]:
            conf, count = re.subn(rf"(?im)^([ \t]*)(JkMount[ \t]+{name})$", r"\1# \2", conf)
            adoption.notes += [f"JkMount {name} becomes a comment, because there is no such worker"] * count
    return {
        "mod_jk_layout": {"conf_file": os.path.relpath(export["conf_file"], export["config_dir"])},
        "mod_jk_config_template": _add_template(adoption, host, "jk.conf", conf + _STATUS_SITE),
        "mod_jk_sites": sites,
        "mod_jk_site_template": _add_template(
            adoption, host, "site.conf", _join_templates("computed.site.name", templates)
        )
        if sites
        else "site.conf.j2",
    }
