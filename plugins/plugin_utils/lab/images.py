# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Node images, built on this machine with mmdebstrap from Debian's archive.

A node is a bare Debian machine that Ansible can reach: init, Python, network tools. Everything under test is installed
by the roles. The tag carries a hash of the recipe, so a changed recipe is a new image and an unchanged one is shared
by all checkouts of the machine.
"""

from __future__ import annotations

import base64
import contextlib
import fcntl
import hashlib
import json
import os
import tempfile
from collections.abc import Iterator, Sequence
from pathlib import Path

from .cache import PackageCache, find_mirror, serve_locally
from .engine import Engine
from .errors import LabError, log_progress
from .host import KEYRING
from .identity import get_cache_directory
from .run import run

REPOSITORY = "localhost/steadfast-lab"
PACKAGES = (
    "ca-certificates",
    "dbus",
    "iproute2",
    "iputils-ping",
    "kmod",
    "nftables",
    "procps",
    "python3",
    # Ansible's apt module works in check mode only where this is there already, as on an installed Debian.
    "python3-apt",
    "systemd",
    "systemd-sysv",
)
# Units that belong to hardware or to the kernel: in a container they fail, or would touch the host.
MASKED = (
    "systemd-modules-load.service",
    "systemd-udevd.service",
    "systemd-udevd-control.socket",
    "systemd-udevd-kernel.socket",
    "systemd-udev-trigger.service",
    "systemd-binfmt.service",
    "systemd-hwdb-update.service",
    "systemd-firstboot.service",
    "sys-kernel-debug.mount",
    "sys-kernel-tracing.mount",
    "dev-hugepages.mount",
    "getty.target",
    "console-getty.service",
    "apt-daily.timer",
    "apt-daily-upgrade.timer",
    "e2scrub_all.timer",
    "fstrim.timer",
    "dpkg-db-backup.timer",
)
FILES = {
    # A container's disk is the host's page cache; losing it in a host crash loses nothing.
    "/etc/dpkg/dpkg.cfg.d/steadfast-lab": "force-unsafe-io\npath-exclude=/usr/share/man/*\n"
    "path-exclude=/usr/share/doc/*\npath-include=/usr/share/doc/*/copyright\npath-exclude=/usr/share/locale/*\n",
    "/etc/apt/apt.conf.d/00steadfast-lab": 'Acquire::Languages "none";\nAcquire::Retries "3";\n'
    'APT::Periodic::Enable "0";\n',
    "/etc/systemd/journald.conf.d/steadfast-lab.conf": "[Journal]\nStorage=persistent\nSystemMaxUse=64M\n"
    "ReadKMsg=no\nAudit=no\n",
    # No machine may set the clock. With -x, chrony only follows its servers.
    "/etc/systemd/system/chrony.service.d/steadfast-lab.conf": "[Unit]\nConditionCapability=\n[Service]\nExecStart=\n"
    "ExecStart=!/usr/sbin/chronyd -x\nType=forking\nPIDFile=/run/chrony/chronyd.pid\n",
    "/etc/hosts": "127.0.0.1\tlocalhost\n::1\tlocalhost ip6-localhost ip6-loopback\nff02::1\tip6-allnodes\n"
    "ff02::2\tip6-allrouters\n",
}
RECIPE_VERSION = 2
OLDEST_RELEASE = "bookworm"


def list_apt_sources(release: str) -> list[str]:
    """Return the apt source lines of a release, and nothing but Debian's."""
    base = find_mirror()
    root = base.rsplit("/", 1)[0]
    return [
        f"deb {base} {release} main",
        f"deb {base} {release}-updates main",
        f"deb {root}/debian-security {release}-security main",
    ]


def build_recipe(release: str) -> dict[str, object]:
    """Return everything that decides what is in the image."""
    return {
        "version": RECIPE_VERSION,
        "release": release,
        "sources": list_apt_sources(release),
        "packages": PACKAGES,
        "masked": MASKED,
        "files": FILES,
    }


def make_image_name(release: str) -> str:
    """Return the image's full name, with the hash of its recipe as part of the tag."""
    text = json.dumps(build_recipe(release), sort_keys=True)
    return f"{REPOSITORY}:{release}-{hashlib.sha256(text.encode()).hexdigest()[:12]}"


def _has_keys(release: str) -> bool:
    return (KEYRING.parent / f"debian-archive-{release}-automatic.gpg").exists()


def _copy_keyring(engine: Engine, image: str, target: Path) -> Path:
    """Return a copy of the keyring in an image."""
    command = ["run", "--rm", "--network", "none", *engine.list_limits(), "--entrypoint", "base64"]
    target.write_bytes(base64.b64decode(engine.call(*command, image, str(KEYRING))))
    return target


def build_mmdebstrap_command(release: str, target: str, files_root: str, keyring: Path) -> list[str]:
    """Return the command that writes the root file system of a release to the tar file `target`."""
    command = [
        "mmdebstrap",
        "--variant=minbase",
        f"--include={','.join(PACKAGES)}",
        f"--keyring={keyring}",
        '--aptopt=Acquire::Languages "none"',
        # Files go in before the packages, so that dpkg leaves out documentation from the start.
        f"--setup-hook=copy-in {files_root}/etc /",
        f'--customize-hook=chroot "$1" systemctl mask {" ".join(MASKED)}',
        '--customize-hook=: >"$1/etc/machine-id"',
        '--customize-hook=rm -f "$1/etc/hostname" "$1/etc/resolv.conf" "$1/etc/apt/apt.conf.d/99mmdebstrap"',
        f'--customize-hook=cp {files_root}/etc/hosts "$1/etc/hosts"',
        # Package lists stay, as on an installed machine: to fetch and index them costs each node five seconds.
        "--skip=cleanup/apt",
        '--customize-hook=chroot "$1" sh -c "apt-get clean && apt-cache gencaches"',
        release,
        target,
    ]
    return command + list_apt_sources(release)


@contextlib.contextmanager
def lock_builds() -> Iterator[None]:
    """Allow one build at a time per user. A second caller waits, and then finds the image."""
    get_cache_directory().mkdir(parents=True, exist_ok=True)
    with open(get_cache_directory() / "images.lock", "w", encoding="ascii") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        yield


def ensure_image(engine: Engine, release: str) -> str:
    """Return the name of the release's image, building it first where it is missing (a minute at most)."""
    image = make_image_name(release)
    if engine.has_image(image):
        return image
    if not _has_keys(OLDEST_RELEASE):
        raise LabError("this machine lacks the keys of Debian 12; run: apt-get install debian-archive-keyring")
    # The keyring of Ubuntu 24.04 is older than Debian 13. That of Debian 12 is kept up to date.
    image_with_keys = "" if _has_keys(release) else ensure_image(engine, OLDEST_RELEASE)
    with lock_builds():
        if engine.has_image(image):
            return image
        log_progress(f"building the node image for Debian {release} (once per machine) …")
        with tempfile.TemporaryDirectory(prefix="steadfast-image-", dir="/var/tmp") as work:
            write_files(Path(work) / "files")
            # mmdebstrap's apt runs as its own user and must reach the files.
            os.chmod(work, 0o755)  # noqa: S103 - it has no secret
            target = f"{work}/root.tar"
            keyring = _copy_keyring(engine, image_with_keys, Path(work, KEYRING.name)) if image_with_keys else KEYRING
            with serve_locally(PackageCache()) as proxy:
                run(
                    build_mmdebstrap_command(release, target, f"{work}/files", keyring),
                    timeout=900,
                    env={"http_proxy": proxy, "TMPDIR": os.path.dirname(work)},
                )
            log_progress(f"importing {image} …")
            engine.import_image(target, image)
    return image


def write_files(root: Path) -> None:
    """Write the lab's own files of an image below `root`."""
    for name, text in FILES.items():
        path = root / name.lstrip("/")
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text, encoding="utf-8")


def remove_images(engine: Engine) -> tuple[Sequence[str], Sequence[str]]:
    """Remove all lab images; return those removed and those another lab still uses."""
    removed: list[str] = []
    in_use: list[str] = []
    for image in engine.list_images(REPOSITORY):
        (removed if engine.remove_image(image) else in_use).append(image)
    return removed, in_use
