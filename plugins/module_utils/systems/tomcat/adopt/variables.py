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

from ....host.process_table import BY_HAND_PREFIX
from ....host.secret_lines import is_plain_value, may_be_secret_option
from ....pipeline.errors import ValidationError
from ....pipeline.operations.adoption import Adoption
from ....pipeline.types import Value
from ..config.catalina.edit import add_children, edit_tags, set_attribute
from ..config.facts import TomcatFiles
from ..config.mod_jk.params import COMPUTED_DIRECTIVES
from ..config.mod_jk.workers_parser import get_endpoint
from ..config.ports import is_wildcard
from ..read.apache import PACKAGED_WORKERS
from ..read.export import ApacheExport, Export, TomcatExport
from ..rules.cluster import Connection, Tomcat, TomcatFacts, list_connections, list_tomcats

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
_HIDDEN_DIRECTIVE = r"(?im)^[# \t]*(?:SetEnv|JkEnvVar|RequestHeader[ \t]+\w+)[ \t]+\S*(?:auth|key|token)\S*[ \t]+(.+)"
#: as ``Adoption.add_template`` names them
_NUMBERED_VARIABLE = r"vault_tomcat_secret(?:_\d+)?"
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


_COMMENTS = {
    "mod_jk_sysctl": "The kernel settings stay as they are. Without this line, the role makes its own",
    "tomcat_former_units": "The role stops and disables these, one at a time. Uninstall starts them again",
    "tomcat_packages": "Java and Tomcat are there already, so the role installs nothing",
    "tomcat_cluster_enabled": "Without a cluster, the sessions of a Tomcat end with it",
    "tomcat_unit_extra": "As the Tomcat has run so far. A line with =no switches a protection of the role's unit off",
    "mod_jk_disabled_sites": "All sites of Apache stay enabled",
    "mod_jk_manage_selinux": "The settings of SELinux stay yours",
    "mod_jk_worker_options": "As the workers have run so far. A socket_connect_timeout of 0 means no limit",
}


class _Tomcat(NamedTuple):
    host: str
    #: where the balancers reach it
    address: str
    files: TomcatFiles
    export: TomcatExport


def adopt_cluster(cluster: TomcatFacts, exports: Mapping[str, Export]) -> Adoption:
    """Return the variables of both roles. Raises ValidationError."""
    connections: dict[str, list[Connection]] = {}
    for connection in list_connections(cluster):
        connections.setdefault(connection.tomcat.id, []).append(connection)
    tomcats = []
    #: host of a balancer -> worker -> the address of its Tomcat
    addresses: dict[str, dict[str, str]] = {}
    for tomcat in list_tomcats(cluster.members):
        address = _find_address(tomcat, connections.get(tomcat.id, ()))
        tomcats.append(_Tomcat(tomcat.member.host, address, tomcat.files, exports[tomcat.member.label]["tomcat"]))
        for connection in connections[tomcat.id]:
            addresses.setdefault(connection.balancer.member.host, {})[connection.name] = address
    balancers = [member for member in cluster.members if member.program == "mod_jk"]
    if not tomcats:
        raise ValidationError("no Tomcat of this balancer is in the inventory. Add their hosts")
    secrets = {tomcat.export["secret"] for tomcat in tomcats} - {""}
    if len(secrets) > 1:
        raise ValidationError(
            "the role has one AJP secret for all Tomcats, and these have several. Make them equal first"
        )
    adoption = Adoption("tomcat")
    by_host: dict[str, list[_Tomcat]] = {}
    for entry in tomcats:
        by_host.setdefault(entry.host, []).append(entry)
    adoption.variables = {
        "tomcat_members": list(by_host),
        "mod_jk_members": [member.host for member in balancers],
        "tomcat_former_units": sorted({tomcat.export["unit"] for tomcat in tomcats}),
        "tomcat_ajp_secret": adoption.add_secret("ajp_secret", secrets.pop()) if secrets else "",
        "tomcat_packages": [],
        "mod_jk_disabled_sites": [],
        "mod_jk_status_worker": "steadfast-status",
        "mod_jk_context_paths": sorted({f"{path}/" for tomcat in tomcats for path in tomcat.files["applications"]}),
        "mod_jk_manage_selinux": False,
    }
    _set_variables(adoption, {host: _declare_host(adoption, entries) for host, entries in by_host.items()})
    by_balancer = {}
    for member in balancers:
        export = exports[member.label]["apache"]
        by_balancer[member.host] = {
            **_declare_workers(adoption, export, addresses.get(member.host, {})),
            **_declare_apache(adoption, member.host, export),
        }
    _set_variables(adoption, by_balancer)
    _name_template_secrets(adoption)
    adoption.comments = dict(_COMMENTS)
    if any(entry.export["user"] == "root" for entry in tomcats):
        adoption.comments["tomcat_user"] = "As root, a fault in an application gives a stranger the whole machine"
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


def _find_address(tomcat: Tomcat, connections: Sequence[Connection]) -> str:
    files = tomcat.files
    if not connections or any(entry.target["route"] != files["route"] for entry in connections):
        raise ValidationError(
            f"{tomcat.member.label}: its jvmRoute must be the route of its worker on each balancer of this run. See "
            "the check-up"
        )
    reached = next(address for address in connections[0].target["addresses"] if address in files["addresses"])
    return reached if is_wildcard(files["ajp_address"]) else files["ajp_address"]


def _name_template_secrets(adoption: Adoption) -> None:
    """Name each secret of a template for the attribute or directive before it. Drop those that none has any more."""
    unnamed = {name: secret for name, secret in adoption.secrets.items() if re.fullmatch(_NUMBERED_VARIABLE, name)}
    for name in unnamed:
        del adoption.secrets[name]

    def rename(match: re.Match[str]) -> str:
        words = re.findall(
            r"[A-Za-z][A-Za-z0-9]+", match.string[: match.start()].rpartition("\n")[2].rpartition("}}")[2]
        )
        noun = re.sub(r"(?<=[a-z])(?=[A-Z])", "_", words[-1]).lower() if words else "secret"
        return adoption.add_secret(noun, unnamed[match[1]])

    for path, text in adoption.files.items():
        adoption.files[path] = re.sub(rf"\{{\{{ ({_NUMBERED_VARIABLE}) \}}\}}", rename, text)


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
    differing = {name for entry in settings for name in entry if entry[name] != settings[0][name]}
    checksums = {(name, archive[-1]) for tomcat in tomcats for name, archive in tomcat.export["archives"].items()}
    is_plain = all(tomcat.export["is_plain"] for tomcat in tomcats) and len(checksums) == len(dict(checksums))
    shared = set.intersection(*(set(tomcat.export["environment"].items()) for tomcat in tomcats))
    home = tomcats[0].export["home"]
    for tomcat in tomcats if is_plain else map(_leave_applications, tomcats):
        export = tomcat.export
        name = f"ajp-{tomcat.files['port']}" if tomcats[1:] else "main"
        options = export["java_options"]
        if _may_have_secret(options, tomcat.files["route"]):
            options = adoption.add_secret(
                f"java_options_{re.sub(r'[^A-Za-z0-9]', '_', tomcat.files['route'])}", options
            )
        instance: dict[str, Value] = {
            "name": name,
            "route": tomcat.files["route"],
            "ports": export["ports"],
            "java_options": options,
            "links": export["links"],
            "environment": _declare_environment(adoption, export["environment"].items() - shared),
            "home": "" if export["home"] == home else export["home"],
        }
        instance = {key: value for key, value in instance.items() if value}
        if len(tomcats) > 1:
            instance["applications"] = list(export["archives"])
        instances.append(instance)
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
    unit_lines = dict.fromkeys(line for tomcat in tomcats for line in tomcat.export["unit_settings"])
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
        "tomcat_cluster_enabled": bool(tomcat.files["replication"]),
        "tomcat_cluster_address": next(iter(tomcat.files["receiver"]), ""),
    }


def _declare_environment(adoption: Adoption, variables: Iterable[tuple[str, str]]) -> dict[str, Value]:
    return {
        name: value
        if _PUBLIC_ENVIRONMENT.fullmatch(name) or is_plain_value(value)
        else adoption.add_secret(re.sub(r"\W", "_", name.lower(), flags=re.ASCII), value)
        for name, value in sorted(variables)
    }


def _convert_server_xml(adoption: Adoption, tomcat: _Tomcat) -> str:
    """Return the template of a server.xml. What the role manages comes from ``computed``."""
    export = tomcat.export
    contexts = list(tomcat.export["contexts"].values())
    # The instance has another base. Its conf has links, and its logs are its own.
    text = export["server_xml"]
    text, *contexts = (
        re.sub(r"\$\{catalina\.base\}(?!/logs)", lambda _match: export["base"], part) for part in (text, *contexts)
    )
    if tomcat.files["replication"]:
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
    receiver = f'address="{"".join(tomcat.files["receiver"][:1])}"'
    template = edit_tags(
        template, "Receiver", lambda tag: tag.replace(receiver, 'address="{{ computed.instance.cluster_address }}"')
    )
    return edit_tags(template, "Engine", lambda tag: set_attribute(tag, "jvmRoute", "{{ computed.instance.route }}"))


def _declare_workers(adoption: Adoption, export: ApacheExport, addresses: Mapping[str, str]) -> dict[str, Value]:
    """Return the variables for workers.properties. ``addresses``: worker -> its Tomcat, if that is adopted."""
    workers: dict[str, dict[str, str]] = {}
    for name, directives in export["workers"].items():
        worker = {"type": directives["type"], **_DEFAULTS_OF_MOD_JK.get(directives["type"], {}), **directives}
        if worker.get("socket_timeout", "").isdecimal() and "socket_connect_timeout" not in directives:
            worker["socket_connect_timeout"] = str(1000 * int(worker["socket_timeout"]))
        if name in addresses:
            worker.update(host=addresses[name], port=str(get_endpoint(directives)[1]))
            worker.pop("secret", None)
        elif "secret" in worker:
            is_shared = worker["secret"] == adoption.secrets.get("vault_tomcat_ajp_secret")
            noun = "ajp_secret" if is_shared else f"ajp_secret_{re.sub(r'[^A-Za-z0-9]', '_', name)}"
            worker["secret"] = adoption.add_secret(noun, worker["secret"])
        workers[name] = worker
    adopted = [workers[name] for name in addresses]
    shared = {
        key: value
        for worker in adopted[:1]
        for key, value in worker.items()
        if key not in ("type", "mount", *COMPUTED_DIRECTIVES) and all(other.get(key) == value for other in adopted)
    }
    entries = list[Value]()
    for name, worker in workers.items():
        remaining = {key: value for key, value in worker.items() if name not in addresses or key not in shared}
        entries.append({"name": name, **_convert_directives(remaining)})
    return {
        "mod_jk_balancer": next((name for name, worker in workers.items() if worker["type"] == "lb"), "loadbalancer"),
        "mod_jk_maintain_seconds": export["maintain_seconds"],
        "mod_jk_worker_options": _convert_directives(shared),
        "mod_jk_workers": entries,
    }


def _convert_directives(directives: Mapping[str, str]) -> dict[str, Value]:
    """Return the directives with numbers, booleans and lists as YAML has them."""
    converted: dict[str, Value] = {}
    for name, value in directives.items():
        if name == "balance_workers":
            converted[name] = value.split(",")
        elif value in ("true", "false") and name not in ("route", "domain", "redirect"):
            converted[name] = value == "true"
        else:
            converted[name] = int(value) if re.fullmatch(r"0|[1-9][0-9]*", value) else value
    return converted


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
            site: dict[str, Value] = {"name": name, "file_name": file_name, "mounts": []}
            if direct:
                site["extra"] = f"# {' '.join(direct)}"
            sites.append(site)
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
            if count:
                adoption.notes.append(f"JkMount {name} becomes a comment, because there is no such worker")
    return {
        "mod_jk_layout": {"conf_file": os.path.relpath(export["conf_file"], export["config_dir"])},
        "mod_jk_config_template": _add_template(adoption, host, "jk.conf", conf + _STATUS_SITE),
        "mod_jk_sites": sites,
        "mod_jk_sysctl": {},
        "mod_jk_site_template": _add_template(
            adoption, host, "site.conf", _join_templates("computed.site.name", templates)
        )
        if sites
        else "site.conf.j2",
    }
