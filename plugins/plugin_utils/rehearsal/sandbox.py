# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs the user's Ansible where it can reach nothing but the twin.

A network namespace is not enough: an SSH control socket, an agent and the socket of a container engine are files. So
a command sees an empty file system with the programs of this machine, a copy of the repository, and a home and a
``/tmp`` of its own. It has no privileges, and sees no other process.
"""

from __future__ import annotations

import json
import os
import shutil
import subprocess
import sys
from collections.abc import Collection, Mapping, Sequence
from pathlib import Path

from ...module_utils.host.ownership import give_tree
from ...module_utils.pipeline.rendered_files import mask_secrets
from ..lab.errors import LabError
from ..lab.host import find_ansible_parent, list_python_directories
from ..lab.identity import COLLECTION
from ..lab.run import run
from .repository import Repository, find_home
from .settings import Settings

ACCOUNT = "rehearsal"
#: The owner of Python's environment or of the collection can read it, whatever the umask was.
#: In place of root, any number will do.
UID = Path(sys.prefix).stat().st_uid or COLLECTION.stat().st_uid or 59999
#: In the sandbox: our own plugins and programs, and the directory that it shares with the rehearsal.
TOOLS = Path("/run/rehearsal/tools")
EXCHANGE = Path("/run/rehearsal/exchange")
_REAL_SSH = Path("/run/rehearsal/ssh")
TOOLS_SOURCE = COLLECTION / "rehearsal" / "sandbox"
#: Ansible finds this collection here, if the user's own paths do not have it.
_COLLECTIONS = Path("/run/rehearsal/collections")
_OF_THE_COLLECTION = ("MANIFEST.json", "meta", "playbooks", "plugins", "roles")
#: command -> its Debian package
PROGRAMS = {"bwrap": "bubblewrap", "ssh": "openssh-client", "git": "git"}
_OF_THE_MACHINE = (
    *("usr", "bin", "sbin", "lib", "lib64", "etc/alternatives", "etc/ld.so.cache", "etc/localtime", "etc/os-release"),
    *("etc/protocols", "etc/services", "etc/ssl/certs", "etc/ssl/openssl.cnf", "etc/python3*"),
)


class Sandbox:
    """The controller of one rehearsal. Its files are in ``directory``, which only root can enter."""

    def __init__(self, directory: Path, repository: Repository, settings: Settings, key: str) -> None:
        """``key`` is the private key that logs in to the twin. Raises LabError."""
        self.directory = directory
        self.repository = repository
        self.settings = settings
        #: ``EXCHANGE`` on this machine. What a command has written there is not trusted.
        self.exchange = directory / "exchange"
        #: the process whose network a command gets; None: no network
        self.network_pid: int | None = None
        #: texts that no log and no report may show
        self.secrets: Collection[str] = ()
        for path in (self.exchange, directory / "home" / ".ansible"):
            path.mkdir(parents=True)
        (directory / "passwd").write_text(f"{ACCOUNT}:x:{UID}:{UID}::{find_home()}:/bin/sh\n", encoding="utf-8")
        (directory / "group").write_text(f"{ACCOUNT}:x:{UID}:\n", encoding="utf-8")
        self.write_hosts({})
        self.write_file("variables.json", json.dumps(settings.variables, default=str))
        self._vault_ids = self._copy_vault_passwords()
        self.write_file("key", key)
        (self.exchange / "key").chmod(0o600)
        for path in (self.exchange, directory / "home"):
            hand_over(path)

    def _copy_vault_passwords(self) -> dict[str, Path]:
        """Without a password Ansible gets a wrong one, so that stand-ins work although ansible.cfg names a file."""
        paths = {"default": self.write_file("vault", "none")}
        for number, (label, path) in enumerate(self.repository.list_vault_files().items()):
            if os.access(path, os.X_OK):
                raise LabError(
                    f"{path} is a program, and a rehearsal runs none outside of its sandbox. Write the Vault password "
                    "into a plain file, and name that: ANSIBLE_VAULT_PASSWORD_FILE=FILE"
                )
            paths[label] = self.write_file(f"vault-{number}", path.read_text("utf-8", "surrogateescape"))
        return paths

    def write_file(self, name: str, text: str) -> Path:
        """Write a new file for the commands, and return its path in the sandbox."""
        with (self.exchange / name).open("x", encoding="utf-8", errors="surrogateescape") as file:
            os.fchown(file.fileno(), UID, UID)
            file.write(text)
        return EXCHANGE / name

    def read_file(self, name: str) -> str:
        """Return a file that a command has written, or ''."""
        path = self.exchange / name
        # A link could lead root to a file that the sandbox hides.
        is_plain = path.is_file() and path.resolve() == self.exchange.resolve() / name
        return path.read_text(encoding="utf-8", errors="replace") if is_plain else ""

    def mask(self, text: str) -> str:
        """Return a text without the secrets."""
        return mask_secrets(text, self.secrets)

    def write_hosts(self, addresses: Mapping[str, str]) -> None:
        """Let these names resolve. No others do."""
        lines = [f"{address} {name}\n" for name, address in {"localhost": "127.0.0.1", **addresses}.items()]
        (self.directory / "hosts").write_text("".join(lines), encoding="utf-8")

    def start(self, copy: Path, command: Sequence[str], log: Path, **variables: str) -> subprocess.Popen[bytes]:
        """Start a command on a ``copy`` of the repository, with more environment variables. It writes to ``log``."""
        network = ["nsenter", "--net", f"--target={self.network_pid}"] if self.network_pid else ["unshare", "--net"]
        namespaces = ["--unshare-pid", "--unshare-ipc", "--unshare-uts", "--hostname", "rehearsal-controller"]
        account = [f"--reuid={UID}", f"--regid={UID}", "--clear-groups", "--inh-caps=-all", "--no-new-privs"]
        environment = {**self._build_environment(), **variables}
        with log.open("wb") as output:
            return subprocess.Popen(  # noqa: S603 - the command runs in the sandbox
                [
                    *network,
                    *("bwrap", *namespaces, "--die-with-parent", *self._list_mounts(copy)),
                    *("--chdir", str(self.repository.directory), "setpriv", *account, *command),
                ],
                env=environment,
                stdin=subprocess.DEVNULL,
                stdout=output,
                stderr=subprocess.STDOUT,
                start_new_session=True,
                umask=0o022,
            )

    def _build_environment(self) -> dict[str, str]:
        paths = self.repository.list_search_paths()
        paths["ANSIBLE_COLLECTIONS_PATH"].append(_COLLECTIONS)
        paths["ANSIBLE_CALLBACK_PLUGINS"].append(TOOLS / "callback")
        user_site = find_user_site()
        programs = [*user_site[1:], Path(sys.executable).parent, "/usr/local/bin:/usr/bin:/bin:/usr/sbin:/sbin"]
        return {
            "PATH": ":".join(map(str, programs)),
            **({"PYTHONPATH": str(user_site[0])} if user_site else {}),
            "HOME": str(find_home()),
            "USER": ACCOUNT,
            "LANG": "C.UTF-8",
            **{variable: ":".join(map(str, entries)) for variable, entries in paths.items()},
            "ANSIBLE_VAULT_PASSWORD_FILE": str(self._vault_ids["default"]),
            "ANSIBLE_VAULT_IDENTITY_LIST": ",".join(f"{label}@{path}" for label, path in self._vault_ids.items()),
            "ANSIBLE_ASK_PASS": "false",
            "ANSIBLE_ASK_VAULT_PASS": "false",
            "ANSIBLE_BECOME_ASK_PASS": "false",
            # Facts of production must not stand in for those of the twin.
            "ANSIBLE_CACHE_PLUGIN": "memory",
            "ANSIBLE_STDOUT_CALLBACK": "ansible.builtin.default",
            "ANSIBLE_CALLBACK_RESULT_FORMAT": "yaml",
            "ANSIBLE_CALLBACKS_ENABLED": "rehearsal_events",
            "ANSIBLE_NOCOLOR": "true",
            "ANSIBLE_FORCE_COLOR": "false",
            "ANSIBLE_NOCOWS": "true",
        }

    def _list_mounts(self, copy: Path) -> list[str]:
        root = self.repository.root
        of_machine = [path for pattern in _OF_THE_MACHINE for path in Path("/").glob(pattern)]
        of_python = [path for path in list_python_directories() if not path.is_relative_to("/usr")]
        of_user = [path for paths in self.repository.list_search_paths().values() for path in paths]
        outside = [path for path in (*of_user, find_home() / ".ansible/plugins") if not path.is_relative_to(root)]
        ssh = Path(shutil.which("ssh") or "").resolve()
        read_only = {
            **{path: path for path in (*of_machine, *of_python, *find_user_site(), *outside)},
            **{
                _COLLECTIONS / "ansible_collections/steadfast/ha" / name: COLLECTION / name
                for name in _OF_THE_COLLECTION
            },
            **{Path("/etc", name): self.directory / name for name in ("passwd", "group", "hosts")},
            **self.settings.files,
            TOOLS: TOOLS_SOURCE,
            _REAL_SSH: ssh,
            # scp, sftp and rsync start it, too.
            ssh: TOOLS_SOURCE / "ssh",
        }
        mounts = {target: ["--ro-bind", str(source)] for target, source in read_only.items() if source.exists()}
        temporary = ("/tmp", "/var/tmp", "/dev/shm")  # noqa: S108 - they are new and empty
        mounts.update({Path(name): ["--perms", "1777", "--tmpfs"] for name in temporary})
        mounts.update({Path("/proc"): ["--proc"], Path("/dev"): ["--dev"]})
        for target, source in {find_home(): self.directory / "home", root: copy, EXCHANGE: self.exchange}.items():
            mounts[target] = ["--bind", str(source)]
        arguments = []
        for target in sorted(mounts):
            # Otherwise only root could enter the directories on the way.
            arguments += ["--perms", "0755", "--dir", str(target.parent), *mounts[target], str(target)]
        return arguments


def make_key_pair(directory: Path) -> tuple[str, str]:
    """Return a new private key for SSH, and its public key."""
    path = directory / "key"
    run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-C", ACCOUNT, "-f", str(path)])
    return path.read_text(encoding="ascii"), path.with_suffix(".pub").read_text(encoding="ascii").strip()


def find_user_site() -> list[Path]:
    """Return the directories of the libraries and of the commands, if ``pip install --user`` has installed Ansible."""
    libraries = find_ansible_parent()
    if libraries is None or any(libraries.is_relative_to(path) for path in list_python_directories()):
        return []
    return [libraries, Path(os.path.normpath(libraries / "../../../bin"))]


def hand_over(directory: Path) -> None:
    """Give a directory with all its content to the account of the sandbox."""
    give_tree(str(directory), UID, UID)
