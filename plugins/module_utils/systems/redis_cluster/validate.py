# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares this node with its draft, and has the real server test the wanted files. Changes nothing."""

from __future__ import annotations

import errno
import glob
import os
import pwd
import re
import socket
from typing import Any

from ..common import files, packages
from ..common.cluster import Told
from ..common.network import Run
from ..common.refusal import Refused
from . import builder, operate, planner
from .arguments import access_of, declaration_of
from .declare import Declaration
from .gather import gather
from .instance import compare, formats, server
from .instance.compare import Answers, Files, Verdict
from .instance.config import directives, last, listening
from .instance.local import UNITS, Local, is_enabled, ports
from .parse import parse_nodes
from .resp import CommandError, Unreachable
from .survey import survey, write_and_read

SECRET = ("masterauth", "rename-command", "tls-key-file-pass", "tls-client-key-file-pass")


def _bind(address: str, port: int) -> int:
    """Return the error number of an attempt to use a port; 0 if it is free."""
    try:
        with socket.socket(socket.AF_INET6 if ":" in address else socket.AF_INET) as probe:
            probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
            probe.bind((address, port))
    except OSError as error:
        return error.errno or 0
    return 0


class Node:
    """This node with its draft. ``secrets``: see draft.files."""

    def __init__(self, run: Run, draft: Told, secrets: Told) -> None:
        self.run, self.draft, self.secrets = run, draft, secrets
        self.passwords = secrets["passwords"].splitlines()
        self.is_installed = os.access(draft["binary"], os.X_OK) and draft["user"] in {one[0] for one in pwd.getpwall()}
        if draft["package"] and draft["version"]:
            self.is_installed &= draft["version"] in packages.versions(run, draft["package"])

    def wanted(self, port: int) -> Files:
        """Return the wanted files of an instance."""
        return Files(self.secrets[f"{port}.conf"], self.secrets["acl"], self.draft["unit"])

    def tested(self, port: int) -> Answers | None:
        """Return what the server makes of them; None if it is not installed. Raises Refused."""
        return server.run(self.draft["binary"], self.draft["user"], self.wanted(port)) if self.is_installed else None

    def has_idle_own_unit(self) -> bool:
        """Tell whether the instance of the distribution would start at boot, though it is not in use."""
        return is_enabled(self.draft["own_unit"]) and bool(
            self.run(["systemctl", "is-active", self.draft["own_unit"]])[0]
        )

    def trial(self) -> dict[str, Any]:
        """Return what the module redis_instance returns about the node and its instances."""
        draft = self.draft
        if not draft["compares"]:
            return {"is_installed": True, "is_foreign": False, "prepare": [], "instances": {}, "diff": []}
        said = self.run([draft["binary"], "--version"])[1] if self.is_installed else f"v={draft['version']}"
        prepare = files.differing(draft["files"])
        if files.text_of(f"{draft['config_dir']}/password") != f"{self.passwords[0]}\n":
            prepare.append(f"{draft['config_dir']}/password")
        compared = files.contents(draft["files"])
        for port in draft["ports"]:
            local, wanted, base = Local(port), self.wanted(port), f"{draft['config_dir']}/{port}"
            users = [re.sub(r"#\w+", "#***", text) for text in (local.written.acl, wanted.acl)]
            compared += [(f"{base}.conf", local.written.config, wanted.config), (f"{base}.acl", users[0], users[1])]
            compared += [(f"{UNITS}/{local.unit}", local.written.unit, wanted.unit)]
        return {
            "is_installed": self.is_installed,
            "server": " ".join([draft["user"], *re.findall(r"v=(?:\d+:)?([\d.]+)", said)]),
            "prepare": prepare + ([f"disable {draft['own_unit']}"] if self.has_idle_own_unit() else []),
            "is_foreign": not ports() and not self.run(["systemctl", "is-active", draft["own_unit"]])[0],
            "instances": {str(port): self._instance(Local(port, self.passwords)) for port in draft["ports"]},
            "diff": files.diffs(compared, SECRET),
        }

    def preview(self, given: Told, *, writes: bool) -> dict[str, Any]:
        """Return what is wrong with the cluster, and what the module redis_cluster would do. ``given``: connection."""
        found: dict[str, Any] = {key: [] for key in ("steps", "refusals", "unfinished", "concerns", "problems")}
        goal = self.draft["goal"] or "present"
        if not self.draft["previews"]:
            return found
        declared = declaration_of({**given, **self.draft, "threshold": Declaration.threshold})
        access = access_of({**given, "password": self.passwords[0], "password_file": None})
        # They may answer once this run has given them their password, address or certificate.
        found["problems"] = operate.failures(gather(declared.instances, access), absent_is_fine=True)
        if found["problems"]:
            return found
        told, picture = survey(declared, access, minds_majority=goal == "verify")
        found["problems"] = told["problems"] or (write_and_read(picture, access) if writes else [])
        try:
            if goal == "present":
                found.update(operate.preview(declared, access, operate.GOSSIP_SECONDS))
            elif goal == "balanced":
                found["steps"] = planner.plan_present(declared, picture, is_exact=True).sentences
            elif goal == "spread":
                found["steps"] = planner.plan_spread(declared, picture).sentences
            elif goal == "failover":
                promotes = self.draft["target_role"] == "master"
                found["steps"] = planner.plan_failover(
                    declared, picture, self.draft["targets"], to_master=promotes
                ).sentences
        except builder.Refused as error:
            found["refusals"] = error.reasons
        return {**found, "concerns": list(dict.fromkeys(found["concerns"] + told["concerns"]))}

    def _instance(self, local: Local) -> dict[str, Any]:
        wanted, tested = self.wanted(local.port), None
        folder = last(wanted.config, "dir")
        found: dict[str, Any] = {"action": "start", "reasons": ["it does not run"], "refusals": [], "unsafe": []}
        found["is_volatile"] = last(wanted.config, "appendonly") == "no" and not last(wanted.config, "save")
        myself = re.search(r"(?m)^(\w+) (\S*):\d+@\S+ myself", files.text_of(f"{folder}/nodes.conf"))
        found["id"], found["known_at"] = myself.groups() if myself else ("", "")
        try:
            tested = self.tested(local.port)
        except Refused as error:
            return {**found, "refusals": [f"the server refuses the configuration: {error}"]}
        try:
            running = local.ask()
            if running:
                found.update(self._running(local, tested, running))
        except (CommandError, Unreachable) as error:
            return {**found, "reasons": [str(error)], "unsafe": [f"{error}. It would be restarted without a failover"]}
        if running is None:
            found["format"] = formats.format_in(folder)
            logs = [last(wanted.config, key, compare.STORAGE[key][0]) for key in ("appenddirname", "appendfilename")]
            has_file = bool(glob.glob(f"{folder}/{logs[0]}/*.manifest")) or os.path.exists(f"{folder}/{logs[1]}")
            found["has_log"] = has_file and last(wanted.config, "appendonly") == "yes"
            before = local.written.config
            names = compare.moved(wanted.config, before, {}) if os.path.isdir(last(before, "dir")) else []
            found["unsafe"] = [
                f"{name} changes, so it would start without its files. Move them, or start it with the former value"
                for name in names
                if name != "redis_cluster_data_dir" or not os.path.isdir(folder)
            ]
        keys = ("port", "tls-port", "cluster-port")
        own = {running.values.get(key, last(local.started.config, key)) for key in keys} if running else set()
        found["refusals"] += [
            f"port {port} of {address} is used by another program (ss -ltnp)"
            for port in sorted({last(wanted.config, key, "0") for key in keys} - own - {"0"})
            for address in listening(wanted.config)
            if _bind(address, int(port)) == errno.EADDRINUSE
        ]
        if local.written.config:
            found["refusals"] += [
                f"this node has no address {address}. Correct redis_cluster_address or redis_cluster_bind"
                for address in last(wanted.config, "bind").split()
                if _bind(address, 0) == errno.EADDRNOTAVAIL
            ]
        return found

    def _running(self, local: Local, tested: Answers | None, running: Answers) -> dict[str, Any]:
        wanted = self.wanted(local.port)
        needed = compare.verdict(wanted, tested, running)
        live = [f"{key} changes" for key in needed.settings]
        live += ["users change"] if needed.loads_users and not needed.is_replaced else []
        live += ["start at boot changes"] if is_enabled(local.unit) != self.draft["is_enabled"] else []
        reasons = needed.restart + live or (["its files differ"] if local.written != wanted else [])
        found: dict[str, Any] = {
            "action": "restart" if needed.restart else "reload" if reasons else "none",
            "reasons": reasons,
            "refusals": list(compare.impossible(wanted, running, needed)),
            "unsafe": list(compare.harmful(tested, running)),
        }
        if needed.restart and running.info["cluster_enabled"] == "1":
            self._member(local, running, needed, found)
        return found

    def _member(self, local: Local, running: Answers, needed: Verdict, found: dict[str, Any]) -> None:
        """Add what the restart of a member of a cluster takes."""
        config, address = self.wanted(local.port).config, self.draft["address"]
        with local.connect() as redis:
            lines = parse_nodes(redis.call("CLUSTER", "NODES"))
            clients = redis.pipeline([["CLIENT", "LIST", "TYPE", kind] for kind in ("normal", "pubsub")])
        myself = next(line for line in lines if line.is_myself)
        if address in listening(config) and not {address, "0.0.0.0", "::"} & set(listening(local.started.config)):
            if _bind(myself.host, 0) == errno.EADDRNOTAVAIL:
                found.update(action="start", reasons=[f"its address {myself.host} is gone"])
                return
            found["refusals"].append(
                f"it does not listen on {address} yet. Add that to redis_cluster_bind in one run, "
                "and change redis_cluster_address in the next"
            )
        # It may need the restart to follow its master, so it can't wait for a healthy cluster.
        has_master = any(line.id == myself.master and line.is_connected and not line.is_failing for line in lines)
        if has_master and running.info.get("master_link_status") == "down":
            found["action"] = "start"
        if needed.switches:
            now = {key: running.values.get(key, off) for key, off in compare.TRANSPORT.items()}
            keys = [*compare.TRANSPORT, *(key for key in directives(config) if re.fullmatch("tls-.*-file", key))]
            after = {key: last(config, key, compare.TRANSPORT.get(key, "")) for key in keys}
            closed = [now[key] for key in ("port", "tls-port") if now[key] not in ("0", after[key])]
            # young connections of the user default are those of this run
            rows = [row for row in "".join(map(str, clients)).splitlines() if not re.search(r"age=\d .*=default", row)]
            ends = re.findall(r" addr=(\S+):\d+ laddr=\S+:(\d+)", "\n".join(rows))
            found["switch"] = {"host": address, "now": now, "wanted": after}
            found.update(closed=closed, locked_out=sorted({client for client, port in ends if port in closed}))
