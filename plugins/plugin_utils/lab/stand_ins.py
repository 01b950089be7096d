# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Node images that stand in for Enterprise Linux and Ubuntu. The scripts in ``SOURCES`` make them of Debian's.

They have the names, paths and defaults of these distributions, and Debian's programs. So they prove no version of a
program, and no name of a package.
"""

from __future__ import annotations

import hashlib
from dataclasses import dataclass

from . import images, other_images
from .cache import PackageCache, serve_locally
from .engine import Engine
from .errors import log_progress
from .identity import COLLECTION

SOURCES = COLLECTION / "rehearsal" / "stand_ins"
BASE_RELEASE = "bookworm"
#: Each machine makes its own at its first boot.
_FORGET_ID = ": >/etc/machine-id; rm -f /var/lib/dbus/machine-id"


@dataclass(frozen=True)
class StandIn:
    """One image. ``os_family`` is as Ansible names it."""

    title: str
    directory: str
    os_family: str


#: by the name that a lab takes as its release
STAND_INS = {
    "el9-stand-in": StandIn("Enterprise Linux 9", "el9", "RedHat"),
    "ubuntu-stand-in": StandIn("Ubuntu 24.04", "ubuntu", "Debian"),
}


def make_image_name(release: str) -> str:
    """Return the image's full name, with the hash of its description and of its base."""
    digest = hashlib.sha256(images.make_image_name(BASE_RELEASE).encode())
    for path in sorted([*SOURCES.glob("*"), *(SOURCES / STAND_INS[release].directory).rglob("*")]):
        if path.is_file() and "__pycache__" not in path.parts:
            digest.update(str(path.relative_to(SOURCES)).encode() + path.read_bytes())
    return f"{images.REPOSITORY}:{release}-{digest.hexdigest()[:12]}"


def ensure_image(engine: Engine, release: str) -> str:
    """Return the name of a stand-in's image. Build it if it is missing. Raises LabError."""
    base = images.ensure_image(engine, BASE_RELEASE)
    image = make_image_name(release)
    stand_in = STAND_INS[release]
    with images.lock_builds():
        if not engine.has_image(image):
            log_progress(f"building the stand-in for {stand_in.title} (once per machine, some minutes) …")
            with serve_locally(PackageCache()) as proxy:
                script = f"cd /stand_ins; http_proxy={proxy} {stand_in.directory}/setup; rm -r /stand_ins"
                other_images.build_image(engine, base, image, f"{script}; {_FORGET_ID}", SOURCES)
    return image
