# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A cluster that others built has other paths. So a path is a variable or a default, unless a program fixes it."""

from __future__ import annotations

import re

from play_sandbox import ROOT

PATH = re.compile(r"(?<![\w.}/])/(?:etc|opt|run|srv|usr|var)/[\w./-]*")
#: Paths that the operating system fixes, and those at which programs of Linux-HA look for heartbeat.
FIXED = re.compile(
    r"/etc/(apt/|fstab|hosts|shadow|$)|/run/systemd/|/usr/s?bin($|/nologin|/env)|.*/(heartbeat|cl_\w+|ha\.d)\b"
)
#: file -> why it has paths
EXCEPTIONS = {
    "cluster/tasks/remove_members.yml": "the mark of a stop has to be gone after a reboot",
    "pacemaker/tasks/services.yml": "the mark of a stop has to be gone after a reboot",
    "pacemaker/tasks/agents.yml": "the permit of the start guard has to be gone after a reboot",
    "pacemaker/templates/start-guard.conf.j2": "the guard is beside the fence agents",
    "elasticsearch/verbs/uninstall.py": "where dnf and systemd put a repository and a cache",
    "pacemaker/verbs/uninstall.py": "where the packages keep their state and logs",
    "redis_cluster/verbs/uninstall.py": "the build directory in vars/main.yml of the role",
    "pacemaker/config/sbd/types.py": "where the units of the packages read the settings, and systemd its drop-ins",
    "pacemaker/config/sbd/files.py": "where systemd has the links of an enabled unit",
    "pacemaker/read/sbd_devices.py": "the marks of container engines",
    "pacemaker/config/layout.py": "defaults of variables",
    "elasticsearch/config/service.py": "defaults for modules that run without the role, and the layout of the package",
    "elasticsearch/read/found.py": "the layout of the package",
    "elasticsearch/config/params.py": "names the default in a message",
    "heartbeat/change/scripts.py": "what ProtectHome= and PrivateTmp= hide",
    "keepalived/rules/lvs.py": "a remedy names where the system has its kernel settings",
    "redis_cluster/change/plan.py": "where the FHS has sources",
    "keepalived/config/calls.py": "a program of a package",
    "keepalived/programs/records.py": "the results have to be gone after a reboot",
    "keepalived/config/options.py": "default for drills, which run without the role",
    "tomcat/read/apache.py": "where the packages have the main file, for an Apache that is stopped",
    "keepalived/templates/steadfast.conf.j2": "the default pid files are built into keepalived",
    "elasticsearch/verbs/drill.py": "default for drills, which run without the role",
    "tomcat/verbs/drill.py": "defaults for drills, which run without the role",
    "redis_cluster/verbs/drill.py": "the logs of the packages. Root must not read a file that the user redis names",
    "tomcat/config/mod_jk/types.py": "where systemd reads which directories to create",
    "tomcat/read/state.py": "default for modules that run without the role",
    "tomcat/read/drains.py": "the module mod_jk_worker shares this file with the role, and runs without it",
    "mod_jk/tasks/build.yml": "a program of a package that the role installs",
    "elasticsearch/templates/elasticsearch.service.j2": "the package's JVM options write there",
    "tomcat/change/catalina/files.py": "recognises libraries of the distribution",
    "tomcat/change/mod_jk/check.py": "recognises directories that the distribution's Apache serves",
    "redis_cluster/change/instance/snapshot.py": "large files go to /var/tmp by default: /tmp may be in memory",
    "redis_cluster/tasks/copy_snapshot.yml": "large files go to /var/tmp: /tmp may be in memory",
    "redis_cluster/read/settings.py": "where cron and systemd have their jobs",
    "redis_cluster/read/reader.py": "where the packages have their units",
    "redis_cluster/read/found.py": "where tutorials put a redis.conf that no unit names",
    "redis_cluster/read/former.py": "what PrivateTmp= hides",
    "redis_cluster/config/params.py": "systemd puts RuntimeDirectory= below /run",
    "redis_cluster/adopt/variables.py": "the default of redis_cluster_binary",
    "redis_cluster/change/instance/check.py": "systemd puts the directories of a unit below /run and /var/log",
    "redis_cluster/templates/steadfast-redis@.service.j2": "systemd puts RuntimeDirectory= below /run",
    "redis_cluster/templates/steadfast-redis-watch@.service.j2": "the Python of the start guard",
}


def test_no_system_has_a_constant_path() -> None:
    patterns = {"plugins/module_utils/systems": ["**/*.py"], "roles": ["*/tasks/*.yml", "*/templates/*"]}
    paths_by_file = {}
    for directory, globs in patterns.items():
        for file in (file for pattern in globs for file in (ROOT / directory).glob(pattern)):
            name = str(file.relative_to(ROOT / directory))
            code = re.sub(r'(?ms)""".*?"""|\{#.*?#\}|^ *#[^\n]*', "", file.read_text(encoding="utf-8"))
            paths = [path for path in PATH.findall(code) if not FIXED.match(path)]
            if paths and not name.startswith(("node/", "drill/")):
                paths_by_file[name] = paths
    assert {name: paths for name, paths in paths_by_file.items() if name not in EXCEPTIONS} == {}
    assert set(paths_by_file) == set(EXCEPTIONS)
