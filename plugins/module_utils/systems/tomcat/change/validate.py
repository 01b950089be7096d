# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares this node with the rendered files, and tests those that differ with a private Tomcat or Apache."""

from __future__ import annotations

import grp
import os
import pwd
import re
import stat
from typing import Optional

from ....host import systemd
from ....host.accounts import acting_as, find_unused_account
from ....host.directories import is_named
from ....host.files import FileEntry, diff_texts, hash_file, is_left_alone, read_text
from ....host.inspection import Inspector
from ....host.paths import expand_pattern
from ....host.process import Run
from ....parsing.xml_text import remove_comments
from ....pipeline.types import Unmet
from ....trust.commands import describe_unsafe_command
from ....trust.files import describe_unsafe_files, format_refusal
from ..config import ports
from ..config.catalina import encryption, parser, war
from ..config.catalina.names import format_unit
from ..config.catalina.types import ARCHIVES, InstanceConfig, TomcatConfig
from ..config.file_set import read_path
from ..config.mod_jk.types import BalancerConfig
from ..read.state import read_record
from ..read.tomcats import find_tomcats
from ..read.units import find_instances
from ..types import Config, Validation
from .catalina import files, unpacked
from .catalina.sandbox import try_instance
from .changes import list_changes
from .daemon import find_service_account
from .mod_jk.certificates import check_certificates
from .mod_jk.lock_directory import format_tmpfiles
from .mod_jk.service import Apache
from .sockets import check_listeners


def validate(run: Run, config: Config) -> Validation:
    """Return the actions that the rendered files need on this node, and why they would not work. Changes nothing."""
    validation = Validation(
        errors=[],
        findings=[],
        unmet=[],
        warnings=[],
        diffs=[],
        is_pending=False,
        missing=[],
        packages=[],
        applications=[],
        units=[],
        not_replicated=[],
        needs={},
        needs_second_test=False,
        instances={},
        stopped_instances=[],
        apache_action="none",
        apache_reasons=[],
        ending_sites=[],
        tomcat_changes=[],
        apache_changes=[],
        digests={},
        is_recorded=read_record(config["record_file"]) == config["expected"],
        message_formats={},
        tmpfiles="",
    )
    if config["tomcat"]:
        _check_installation(config["tomcat"], validation)
        validation["errors"] += _check_application_dir(config["tomcat"])
        _check_writable_dirs(config["tomcat"], validation)
        _check_instances(run, config["tomcat"], validation)
    if config["balancer"] and not config["balancer"]["is_stopped_by_hand"]:
        _check_apache(run, config["balancer"], validation)
    if config["balancer"] and config["balancer"]["lock_dir"]:
        _check_tmpfiles(config["balancer"], validation)
    if validation["applications"]:
        validation["missing"].append("applications")
    if validation["units"]:
        validation["missing"].append("units")
    has_changes = validation["missing"] or validation["instances"] or validation["apache_action"] != "none"
    validation["is_pending"] = bool(has_changes or validation["stopped_instances"]) or not validation["is_recorded"]
    return validation


def _check_converter(config: TomcatConfig, name: str) -> list[str]:
    """The converter of an archive loads the scripts and libraries beside it."""
    installation = config["installation"]
    paths = [path for part in ("bin", "lib") for path in expand_pattern(f"{installation['home']}/{part}/*")]
    reason = describe_unsafe_command([installation["converter"]]) or describe_unsafe_files(paths)
    return [format_refusal(f"{name} is converted to jakarta", reason)] if reason else []


def _check_installation(config: TomcatConfig, validation: Validation) -> None:
    installation = config["installation"]
    missing = validation["missing"]
    if not all(map(os.path.exists, installation["programs"])):
        missing.append("Tomcat")
        validation["packages"] += installation["packages"]
    try:
        grp.getgrnam(config["user"])
    except KeyError:
        missing.append("group")
    try:
        uid = pwd.getpwnam(config["user"]).pw_uid
    except KeyError:
        uid = -1
        missing.append("user")
    if not all(_has_directories(entry, uid) for entry in installation["directories"]):
        missing.append("directories")
    for name, archive in installation["archives"].items():
        is_present = hash_file(archive["path"]) == archive["sha256"] and os.path.exists(archive["deployed"])
        if not is_present:
            validation["applications"].append(name)
            if archive["deployed"] != archive["path"]:
                validation["errors"] += _check_converter(config, name)
            continue
        content = war.inspect_archive(archive["path"], is_thorough=False)
        if not content.is_distributable:
            validation["not_replicated"].append(name)
        if content.needs:
            validation["needs"][name] = content.needs


def _check_application_dir(config: TomcatConfig) -> list[str]:
    """Return an error if the role would take the directory of the archives from the Tomcats of other nodes."""
    directories = {os.path.dirname(archive["path"]) for archive in config["installation"]["archives"].values()}
    try:
        own_gid = grp.getgrnam(config["user"]).gr_gid
        own_group = f"the group {config['user']} has the id {own_gid} here"
    except KeyError:
        own_gid = 0
        own_group = f"this host has no group {config['user']} yet"
    return [
        f"tomcat_application_dir: {path} belongs to the group with the id {gid}, and {own_group}. If other hosts share "
        f"that directory, give the group {config['user']} the id {gid} on this host. Otherwise run: chgrp root {path}"
        for path in sorted(directories)
        if os.path.isdir(path) and (gid := os.stat(path).st_gid) not in (0, own_gid)
        if any(is_named(name, [ARCHIVES]) for name in os.listdir(path))
    ]


def _check_tmpfiles(config: BalancerConfig, validation: Validation) -> None:
    validation["tmpfiles"] = format_tmpfiles(config["lock_dir"], read_text(f"{config['layout']['config_dir']}/envvars"))
    present = read_text(config["tmpfiles_file"])
    if present != validation["tmpfiles"]:
        validation["missing"].append("tmpfiles")
        validation["diffs"].append(diff_texts(config["tmpfiles_file"], present, validation["tmpfiles"]))


def _check_writable_dirs(config: TomcatConfig, validation: Validation) -> None:
    """They are the user's. The role creates none, because a missing one may be a file system that is not mounted."""
    user = config["user"]
    for path in config["writable_dirs"]:
        advice = f"Give it to the user {user}"
        if not os.path.isdir(path):
            message = f"tomcat_writable_dirs: {path} is not a directory. Create it. {advice}"
            validation["unmet"].append(Unmet(prerequisites=["packages", "disks"], message=message))
        elif not ({"user", "group"}.isdisjoint(validation["missing"]) and _can_write(user, path)):
            validation["warnings"].append(f"tomcat_writable_dirs: Tomcat has no right to write to {path}. {advice}")


def _can_write(user: str, path: str) -> bool:
    with acting_as(find_service_account(user)):
        return os.access(path, os.W_OK, effective_ids=True)


def _has_directories(entry: FileEntry, tomcat_uid: int) -> bool:
    expected = (tomcat_uid if "owner" in entry else 0, int(entry["mode"], 8))
    return all(map(os.path.isdir, entry["path"])) and all(
        (os.stat(path).st_uid, stat.S_IMODE(os.stat(path).st_mode) & 0o777) == expected or is_left_alone(path, entry)
        for path in entry["path"]
    )


def _check_instances(run: Run, config: TomcatConfig, validation: Validation) -> None:
    units = find_instances(run, config["service_name"])
    for name, instance in config["instances"].items():
        file_set = files.collect_files(config, name)
        pid = units[name].pid if name in units else 0
        differing = file_set.list_differing_paths()
        reasons = files.list_restart_reasons(config, name, differing, units.get(name))
        if encryption.INTERCEPTOR in remove_comments(instance["server_xml"]["text"]):
            validation["message_formats"][name] = files.read_message_format(instance["home"])
        validation["errors"] += unpacked.check_mounts(config, name, validation["applications"])
        validation["warnings"] += unpacked.describe_mounts(instance["base"])
        if pid and not units[name].is_enabled:
            validation["units"].append(format_unit(config["service_name"], name))
        # The environment file has the checksum, so it differs whenever another file does.
        is_only_server_xml = set(differing) - {instance["environment"]["path"]} == {instance["server_xml"]["path"]}
        if pid and len(reasons) == 1 and is_only_server_xml and files.has_only_lost_peers(instance):
            validation["warnings"].append(
                "the last Tomcat is not restarted, so it keeps its sessions. It looks for its former peers until its "
                "next change. Before you use these in another cluster, run steadfast.ha.tomcat_restart"
            )
            continue
        is_stopped = name in config["stopped_by_hand"]
        if not reasons or (is_stopped and not differing):
            continue
        try:
            server = parser.parse_server(instance["server_xml"]["text"], instance["environment"]["text"])
        except parser.ParseError:
            # The rules on the controller report this with file and line.
            continue
        if is_stopped:
            validation["stopped_instances"].append(name)
        else:
            validation["instances"][name] = reasons
        validation["tomcat_changes"] += list_changes(file_set, config["secret_file"])
        validation["digests"].update(file_set.compute_digests())
        diffs = file_set.build_diffs([server.secret, _read_live_secret(instance) or ""])
        validation["diffs"] += [diff for diff in diffs if diff not in validation["diffs"]]
        listeners = [listener for listener, _line in server.listeners]
        unmet = _check_ports(run, config, listeners, [unit.pid for unit in units.values()]) + _check_java_agents(
            instance
        )
        errors = [
            f"port {listener.port} needs root. Choose one above 1023"
            for listener in listeners
            if listener.port < 1024 and "CAP_NET_BIND_SERVICE" not in config["unit"]["text"]
        ]
        if instance["home"] != config["installation"]["home"] and not os.path.isdir(f"{instance['home']}/lib"):
            errors.append(f"its home {instance['home']} has no Tomcat. Correct it in tomcat_instances")
        errors += _check_files_of_root(config, instance)
        if not errors and not unmet and "Tomcat" not in validation["missing"]:
            errors = _check_applications(config, instance) or _test_start_if_changed(config, instance, validation)
        validation["errors"] += [f"instance {name}: {error}" for error in errors]
        validation["unmet"] += [{**entry, "message": f"instance {name}: {entry['message']}"} for entry in unmet]


def _check_files_of_root(config: TomcatConfig, instance: InstanceConfig) -> list[str]:
    """Return why a Tomcat that runs as root must not be started."""
    if config["user"] != "root":
        return []
    homes = {config["installation"]["home"], instance["home"]}
    patterns = [f"{home}/{name}/*" for home in sorted(homes) for name in ("bin", "lib")]
    environment = parser.parse_environment(instance["environment"]["text"])
    patterns += [f"{environment[name].value}/bin/java" for name in ("JAVA_HOME", "JRE_HOME") if name in environment]
    paths = [path for pattern in patterns for path in expand_pattern(pattern)]
    reason = describe_unsafe_files([*paths, *instance["links"].values()])
    return [format_refusal("this Tomcat runs", reason)] if reason else []


def _check_ports(run: Run, config: TomcatConfig, listeners: list[ports.Listener], own_pids: list[int]) -> list[Unmet]:
    """Return why an instance could not open its ports. The Tomcats that it replaces will close theirs."""
    if not check_listeners(run, listeners, own_pids):
        return []
    tomcats = find_tomcats(Inspector(run))
    own_pids = [*own_pids, *(tomcat.pid for tomcat in tomcats if tomcat.name in config["former_units"])]
    unmet = check_listeners(run, listeners, own_pids)
    if unmet != check_listeners(run, listeners, [*own_pids, *(tomcat.pid for tomcat in tomcats)]):
        message = "a cluster runs here that this role did not make. To take it over, run steadfast.ha.adopt"
        unmet.insert(0, Unmet(prerequisites=["services"], message=message))
    return unmet


def _read_live_secret(instance: InstanceConfig) -> Optional[str]:
    try:
        return parser.parse_server(
            parser.read_xml(instance["server_xml"]["path"]), read_text(instance["environment"]["path"])
        ).secret
    except parser.ParseError:
        return None


def _check_java_agents(instance: InstanceConfig) -> list[Unmet]:
    agents = re.findall(r'-(?:javaagent|agentpath):(/[^=\s"]+)', instance["environment"]["text"])
    return [
        Unmet(prerequisites=["packages", "disks"], message=f"the Java agent {path} does not exist")
        for path in agents
        if not os.path.exists(path)
    ]


def _check_applications(config: TomcatConfig, instance: InstanceConfig) -> list[str]:
    """Return the errors in the application archives of an instance.

    Applications are read and never started here, because they would write to their databases.
    """
    installation = config["installation"]
    with war.open_archive(f"{instance['home']}/lib/servlet-api.jar") as jar:
        api: war.Api = "jakarta" if "jakarta/servlet/Servlet.class" in jar.namelist() else "javax"
    paths = {name: installation["archives"][name]["deployed"] for name in instance["contexts"]}
    errors = []
    for name, path in paths.items():
        if os.path.exists(path):
            content = war.inspect_archive(path)
            errors += [f"application {name}: {error}" for error in content.check(api)]
            if instance["membership_files"]:
                errors += [
                    f"application {name} would lose its sessions: {error}" for error in content.replication_errors
                ]
    return errors


def _test_start_if_changed(config: TomcatConfig, instance: InstanceConfig, validation: Validation) -> list[str]:
    server_xml = instance["server_xml"]
    if read_path(server_xml["path"]) == server_xml["content"] and files.has_same_environment(instance):
        return []
    has_user = {"user", "group"}.isdisjoint(validation["missing"])
    account = find_service_account(config["user"]) if has_user else find_unused_account()
    failure = try_instance(instance, config["installation"]["home"], account)
    is_complete = has_user and "directories" not in validation["missing"]
    if failure and failure.is_about_files and not is_complete:
        validation["needs_second_test"] = True
        return []
    return [failure.message] if failure else []


def _check_apache(run: Run, config: BalancerConfig, validation: Validation) -> None:
    apache = Apache(run, config)
    service_name = config["layout"]["service_name"]
    errors, warnings = check_certificates(apache.parsed.sites, config["certificates"])
    validation["errors"] += errors
    validation["warnings"] += warnings
    pid = apache.read_pid()
    action, reasons = apache.decide_action(pid)
    validation["apache_action"] = action
    validation["apache_reasons"] = reasons
    validation["ending_sites"] = apache.list_sites_to_disable() if pid else []
    if not apache.is_installed:
        validation["missing"].append("Apache")
        validation["packages"] += config["packages"]
        if config["builds_module"] and not os.path.exists(config["module_file"]):
            validation["missing"].append("mod_jk")
    elif apache.errors or action not in ("none", "activate"):
        errors, unmet = apache.validate(pid)
        validation["errors"] += errors
        validation["unmet"] += unmet
    if systemd.read_unit(run, service_name, "UnitFileState").get("UnitFileState") != "enabled":
        validation["units"].append(service_name)
    if action != "none":
        validation["apache_changes"] = list_changes(apache.files)
        validation["digests"].update(apache.files.compute_digests() if apache.is_installed else {})
        validation["diffs"] += apache.files.build_diffs(apache.secrets)
