# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Node images that are made of a container image of any distribution, such as Rocky Linux or Ubuntu.

Such an image is made for one program. A node also needs what `images.py` puts into Debian's: init, Python, network
tools, and services that may start.
"""

from __future__ import annotations

import hashlib
import json
import re
import shlex
import tempfile
import uuid
from dataclasses import dataclass
from pathlib import Path

from . import images
from .engine import Engine
from .errors import LabError, log_progress

PREFIX = f"{images.REPOSITORY}:from-"
EL_PACKAGES = (
    *("ca-certificates", "dbus", "diffutils", "findutils", "gzip", "hostname", "iproute", "iputils", "kmod"),
    *("nftables", "procps-ng", "python3", "python3-dnf", "systemd", "tar", "util-linux"),
)
SETUP = f"""
if command -v apt-get; then
  # Container images forbid services to start, and throw the cache of apt away.
  rm -f /usr/sbin/policy-rc.d /etc/apt/apt.conf.d/docker-*
  apt-get update
  DEBIAN_FRONTEND=noninteractive apt-get install --yes --no-install-recommends {shlex.join(images.PACKAGES)}
  apt-get clean
elif command -v dnf; then
  dnf install --assumeyes --setopt=install_weak_deps=False {shlex.join(EL_PACKAGES)}
  mv /etc/systemd/system/chrony.service.d /etc/systemd/system/chronyd.service.d
  rm -r /etc/apt /etc/dpkg
else
  echo "The image has neither apt-get nor dnf. Use an image that is not called minimal or micro." >&2
  exit 1
fi
systemctl mask {shlex.join(images.MASKED)}
: > /etc/machine-id
"""


@dataclass(frozen=True)
class Distribution:
    """What an image is. `release` is "trixie", "ubuntu-24.04" or "rocky-9"; `os_family` is as Ansible names it."""

    release: str
    os_family: str


def parse_os_release(text: str) -> Distribution:
    """Return the distribution of a file /etc/os-release. Raises LabError if it is of neither family."""
    fields = {name: value.strip("\"'") for name, value in re.findall(r"^(\w+)=(.*)$", text, re.MULTILINE)}
    name = fields.get("ID", "unknown")
    version = fields.get("VERSION_ID", "")
    relatives = {name, *fields.get("ID_LIKE", "").split()}
    if name == "debian":
        return Distribution(fields.get("VERSION_CODENAME", version), "Debian")
    if "debian" in relatives:
        return Distribution(f"{name}-{version}", "Debian")
    if "rhel" in relatives:
        return Distribution(f"{name}-{version.partition('.')[0]}", "RedHat")
    raise LabError(f"the image has the distribution {name}. Use one of Debian, Ubuntu or Enterprise Linux")


def read_distribution(engine: Engine, base: str) -> Distribution:
    """Download the image `base` if it is missing, and return its distribution. Raises LabError."""
    if not engine.has_image(base):
        log_progress(f"downloading {base} …")
        try:
            engine.call("pull", base, timeout=1800)
        except LabError as error:
            raise LabError(
                f"cannot download the image {base}. Give its full name, with the registry. {error}"
            ) from None
    command = ["run", "--rm", "--network", "none", *engine.list_limits(), "--entrypoint", "cat"]
    return parse_os_release(engine.call(*command, base, "/etc/os-release"))


def list_package_sources(engine: Engine, base: str) -> list[str]:
    """Return the hosts that the repositories of the local image `base` name."""
    script = "cat /etc/apt/sources.list /etc/apt/sources.list.d/* /etc/yum.repos.d/* 2>/dev/null; true"
    command = ["run", "--rm", "--network", "none", *engine.list_limits(), "--entrypoint", "sh"]
    return sorted(set(re.findall(r"(?m)^[^#\n]*?https?://([^/\s]+)", engine.call(*command, base, "-c", script))))


def ensure_image(engine: Engine, base: str) -> str:
    """Return the name of the node image that is made of the local image `base`. Build it if it is missing."""
    recipe = json.dumps([engine.call("image", "inspect", "--format", "{{.Id}}", base), SETUP, images.FILES])
    image = PREFIX + hashlib.sha256(recipe.encode()).hexdigest()[:12]
    with images.lock_builds():
        if not engine.has_image(image):
            log_progress(f"building the node image from {base} (once per machine) …")
            with tempfile.TemporaryDirectory() as directory:
                images.write_files(Path(directory))
                build_image(engine, base, image, SETUP, Path(directory, "etc"))
    return image


def build_image(engine: Engine, base: str, image: str, script: str, directory: Path) -> None:
    """Make an image of ``base``: copy a directory into its root, and run a shell script. Raises LabError."""
    container = f"steadfast-image-{uuid.uuid4().hex[:12]}"
    options = ["--network", "host", "--user", "root", *engine.list_limits(), "--entrypoint", "/bin/sh"]
    engine.call("create", "--name", container, *options, base, "-ec", script)
    try:
        engine.call("cp", str(directory), f"{container}:/")
        engine.call("start", "--attach", container, timeout=1800)
        engine.call("commit", "--change", "ENTRYPOINT []", container, image, timeout=300)
    finally:
        engine.call("rm", "--force", container, check=False)
