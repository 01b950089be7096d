# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares the Apache of this node with the rendered files, and loads them."""

from __future__ import annotations

import contextlib
import glob
import hashlib
import os
import re
import time
from collections.abc import Iterable

from .....host import systemd
from .....host.files import hash_file, read_exact_text, read_text
from .....host.listeners import read_tcp_listeners
from .....host.process import HostError, Run
from .....pipeline.errors import suggest
from .....pipeline.rendered_files import add_header, format_mark, locate_error, mask_secrets
from .....pipeline.types import Unmet
from .....trust.files import format_refusal
from ...config import ports
from ...config.ajp_settings import hash_secret
from ...config.file_set import File, FileSet, read_path, write_path
from ...config.mod_jk.parser import parse_live_files, parse_rendered
from ...config.mod_jk.schema import REVISION_PROPERTY
from ...config.mod_jk.types import BalancerConfig
from ...read import drains, status
from ...types import ApacheAction
from ..sockets import check_listeners
from . import loading
from .sandbox import Sandbox, open_sandbox

_SERVER_LIMIT = re.compile(r"(?im)^[ \t]*ServerLimit\s+(\d+)")


class Apache:
    """This node's Apache, and the files of one step of a change."""

    def __init__(self, run: Run, config: BalancerConfig, step: int = 0, revision_suffix: str = "") -> None:
        self._run = run
        self._config = config
        self._layout = config["layout"]
        self._rendered = config["steps"][step]
        self.parsed = parse_rendered(self._rendered)
        self._live = parse_live_files(self._layout)
        needed = [self._layout["binary"], self._layout["main_file"], config["module_file"]]
        needed += [f"{self._layout['modules_dir']}/mod_ssl.so"] if "ssl" in config["modules"] else []
        self.is_installed = all(map(os.path.exists, needed))
        #: what is wrong even before Apache is started
        self.errors: list[str] = []
        self._listeners: list[ports.Listener] = []
        files = self._collect_files()
        if self.is_installed:
            with open_sandbox(run, self._layout, files) as sandbox:
                self._check_syntax(sandbox)
        listen_lines = self._add_listeners()
        self._revision = self._compute_revision(listen_lines) + revision_suffix
        files[self._layout["generated_file"]] = File(self._format_generated_file(listen_lines))
        self.files = FileSet(files)

    @property
    def secrets(self) -> list[str]:
        """The secrets of the rendered workers and of those on the node."""
        workers = [*self.parsed.workers.workers.values(), *self._live.workers.workers.values()]
        return [worker.directives["secret"] for worker in workers if "secret" in worker.directives]

    def _check_syntax(self, sandbox: Sandbox) -> None:
        if reason := sandbox.describe_unsafe_files():
            self.errors.append(format_refusal("Apache loads its files", reason))
            return
        self._listeners, error = sandbox.check_syntax()
        if error:
            self.errors.append(self._prefix_location(f"Apache does not accept its configuration: {error}"))

    def _prefix_location(self, message: str) -> str:
        rendered = self._rendered
        location = locate_error([rendered["load"], rendered["conf"], rendered["workers"], *rendered["sites"]], message)
        return f"{location}: {message}" if location else message

    def _list_site_files(self) -> list[str]:
        """Return the files and links that the role has written for sites."""
        directories = dict.fromkeys(
            self._layout["sites_dir"].replace("-available", end) for end in ("-available", "-enabled")
        )
        return [
            path for name in directories for path in glob.glob(f"{name}/{self._layout['site_prefix']}steadfast-*.conf")
        ]

    def _collect_files(self) -> dict[str, File]:
        """Return all files but the content of the generated one. Former sites and certificates are removed."""
        layout = self._layout
        rendered = self._rendered
        keys = [path for part in ("certificate", "key") for path in glob.glob(f"{layout['data_dir']}/*.{part}.pem")]
        files = {path: File() for path in (*self._list_site_files(), *keys)}
        files.update({path: File() for path in self._list_disabled_files().values()})
        public = [rendered["uri_map"], rendered["load"], rendered["conf"], *rendered["sites"]]
        written = {file["path"]: File(file["content"]) for file in public}
        written[layout["generated_file"]] = File("")
        written[rendered["workers"]["path"]] = File(rendered["workers"]["content"], 0o600)
        written.update({path: File(text, 0o600, is_hidden=True) for path, text in self._config["certificates"].items()})
        files.update(written)
        for path in [*written, *self._list_module_files(self._config["modules"])]:
            link = path.replace("-available/", "-enabled/")
            if link != path and (path in written or not os.path.lexists(link)):
                files[link] = File(target=os.path.relpath(path, os.path.dirname(link)))
        return files

    def _list_module_files(self, names: Iterable[str]) -> list[str]:
        """Return the files that enable modules and their dependencies. EL enables all modules that are installed."""
        directory = f"{self._layout['config_dir']}/mods-available"
        known = [os.path.basename(path).removesuffix(".load") for path in glob.glob(f"{directory}/*.load")]
        paths: list[str] = []
        if known and self.is_installed:
            for name in names:
                if name not in known:
                    self.errors.append(f"mod_jk_modules: Apache has no module {suggest(name, sorted(known))}")
                paths += filter(os.path.exists, (f"{directory}/{name}.load", f"{directory}/{name}.conf"))
                dependencies = re.findall(r"# Depends:(.*)", read_text(f"{directory}/{name}.load"))
                paths += self._list_module_files(" ".join(dependencies).split())
        return paths

    def _add_listeners(self) -> list[str]:
        """Return a ``Listen`` line for each site whose port no other file opens."""
        lines = []
        for address, port in sorted({(site.host.address, site.host.port) for site in self.parsed.all_sites}):
            if not any(
                other.port == port and ports.is_overlapping(address, other.address) for other in self._listeners
            ):
                self._listeners.append(ports.Listener("Listen", address, port))
                lines.append(f"Listen {port if address == '*' else ports.format_endpoint(address, port)}")
        return lines

    def _compute_revision(self, listen_lines: list[str]) -> str:
        """Return a checksum of all that a reload reads, with renewed certificates.

        Every local user can read it. So it has only a short mark of workers.properties, which has the secrets.
        """
        rendered = self._rendered
        texts = [file["text"] for file in (rendered["uri_map"], rendered["load"], rendered["conf"], *rendered["sites"])]
        paths = [site.host.scope.get("sslcertificatefile") for site in self.parsed.sites if site.host.is_tls]
        new_files = self._config["certificates"]
        certificates = [new_files[path] if path in new_files else hash_file(path) for path in paths if path]
        workers = [{**worker.directives, "secret": ""} for worker in self.parsed.workers.workers.values()]
        public = repr([texts, listen_lines, self._config["modules"], certificates, workers])
        return hashlib.sha256(public.encode()).hexdigest()[:12] + hash_secret(rendered["workers"]["text"])

    def _format_generated_file(self, listen_lines: list[str]) -> str:
        revision = f"JkWorkerProperty {REVISION_PROPERTY}={self._revision}"
        lines = ["<IfModule jk_module>", *(f"    {line}" for line in (revision, *listen_lines)), "</IfModule>", ""]
        return add_header("\n".join(lines), [format_mark("mod_jk")])

    def read_pid(self) -> int:
        """Return the id of Apache's main process, or 0."""
        return loading.read_pid(self._run, self._layout)

    def _find_wrong_activations(self) -> dict[status.BalancerMember, str]:
        """Return the members whose activation is wrong, with the right one: that of an operator, or of the files."""
        activations = {name: worker.activation for name, worker in self.parsed.workers.workers.items()}
        for name, activation in self._config["switched"].items():
            # In this step, its Tomcat may be unable to serve.
            if activations.get(name) == parse_rendered(self._config["steps"][0]).workers.workers[name].activation:
                activations[name] = activation
        members = [
            member for member in status.try_read_members(self.parsed.status_url) or () if member.name in activations
        ]
        return {member: activations[member.name] for member in members if member.activation != activations[member.name]}

    def list_sites_to_disable(self) -> list[str]:
        """Return the sites that are to be disabled, and are enabled now."""
        return [name for name, path in self._list_disabled_files().items() if os.path.lexists(path)]

    def _list_disabled_files(self) -> dict[str, str]:
        enabled_dir = self._layout["sites_dir"].replace("-available", "-enabled")
        return {name: f"{enabled_dir}/{name.removesuffix('.conf')}.conf" for name in self._config["disabled_sites"]}

    def decide_action(self, pid: int) -> tuple[ApacheAction, list[str]]:
        """Return what Apache needs in order to serve with the files, and why."""
        if not pid:
            return "start", ["it does not run"]
        for sock in read_tcp_listeners(self._run):
            if pid not in sock["pids"]:
                continue
            # At a reload, Apache would bind the new address while it still has the old one, and end.
            if any(
                listener.port == sock["port"]
                and ports.is_wildcard(listener.address) != ports.is_wildcard(sock["address"])
                for listener in self._listeners
            ):
                return "restart", [f"port {sock['port']} moves to other addresses"]
        if differing := self.files.list_differing_paths():
            rendered = "".join(site["content"] for site in self._rendered["sites"])
            present = "".join(read_path(path) or "" for path in self._list_site_files())
            if set(_SERVER_LIMIT.findall(rendered)) != set(_SERVER_LIMIT.findall(present)):
                return "restart", ["a reload would not change ServerLimit"]
            # The generated file has the checksum, so it differs whenever another file does.
            paths = [path for path in differing if path != self._layout["generated_file"]] or differing
            return "reload", list(dict.fromkeys(f"{os.path.basename(path)} differs" for path in paths))
        if status.read_revision(self.parsed.status_url) != self._revision:
            return "reload", ["it has not loaded its files"]
        reasons = sorted({f"worker {member.name} is {member.activation}" for member in self._find_wrong_activations()})
        return ("activate" if reasons else "none"), reasons

    def validate(self, pid: int) -> tuple[list[str], list[Unmet]]:
        """Return why Apache would not serve with the files. It must be installed."""
        if self.errors:
            return self.errors, []
        unmet = check_listeners(self._run, self._listeners, [pid])
        errors = [
            f"Apache would listen twice on port {listener.port}. Change mod_jk_status, or remove a Listen"
            for position, listener in enumerate(self._listeners)
            for earlier in self._listeners[:position]
            if listener.port == earlier.port and ports.is_overlapping(listener.address, earlier.address)
            if (":" in listener.address) == (":" in earlier.address)
        ]
        log = self.parsed.main.get("jklogfile")
        if log.startswith("/") and "${" not in log and (os.path.isdir(log) or not os.path.isdir(os.path.dirname(log))):
            message = f"mod_jk_log_file: {log} must be a file in a directory that exists"
            unmet.append(Unmet(prerequisites=["disks"], message=message))
        with open_sandbox(self._run, self._layout, self.files.files) as sandbox:
            error = mask_secrets(sandbox.try_start(), self.secrets)
        message = self._prefix_location(f"Apache does not start with its configuration: {error}")
        if "resolve" in error:
            unmet.append(Unmet(prerequisites=["hosts", "network"], message=message))
        elif error:
            errors.append(message)
        return errors, unmet

    def apply(self) -> tuple[bool, str]:
        """Make Apache serve with the files. Return whether it has changed, and why it failed, or ''."""
        pid = self.read_pid()
        action = self.decide_action(pid)[0]
        if action not in ("none", "activate"):
            errors, unmet = self.validate(pid)
            if messages := errors + [entry["message"] for entry in unmet]:
                return False, f"{'; '.join(messages)}. This balancer was not changed."
            self._back_up_foreign_files()
            self.files.write()
            cause = loading.load_files(
                self._run,
                self._layout,
                action,
                self.parsed,
                revision=self._revision,
                timeout_s=self._config["settle_timeout"],
            )
            if cause:
                if not pid:
                    with contextlib.suppress(HostError):
                        systemd.systemctl(self._run, "stop", self._layout["service_name"])
                return True, f"Apache does not serve with the new files: {mask_secrets(cause, self.secrets)}."
        for member, activation in self._find_wrong_activations().items():
            status.set_activation(self.parsed.status_url, member, activation)
            # A request may have failed while its Tomcat restarted. mod_jk would pass it over for recover_time.
            if activation == "active" and not member.is_healthy:
                status.mark_for_recovery(self.parsed.status_url, member)
        drains.clear_temporary_drains()
        return action != "none", ""

    def _back_up_foreign_files(self) -> None:
        for path in self.files.list_differing_paths():
            text = "" if os.path.islink(path) or path.endswith(".pem") else read_exact_text(path)
            if text and format_mark("mod_jk") not in text.partition("\n")[0]:
                write_path(f"{path}.{time.strftime('%Y-%m-%d@%H:%M:%S')}~", text, 0o600)
