#!/usr/bin/env python3
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Builds the collection's artefact, checks what is in it, and installs it for the tests.

``artefact.py build`` leaves ``build/steadfast-ha-VERSION.tar.gz`` and, unpacked by ``ansible-galaxy`` as a user's
would be, ``build/collections/ansible_collections/steadfast/ha``. VERSION is that of galaxy.yml for a release
(``STEADFAST_RELEASE_BUILD=1``); any other build has one of its own, since ``ansible-galaxy`` installs nothing over an
artefact of the same version. Exit code 1 when the artefact holds something that
a user has no use for, lacks something that a user needs, or has a dead link.
"""

from __future__ import annotations

import io
import json
import os
import re
import shutil
import subprocess
import sys
import tarfile
import time
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
BUILD = ROOT / "build"
COLLECTIONS = BUILD / "collections"
#: ansible-galaxy of the virtual environment that runs us
GALAXY = Path(sys.executable).with_name("ansible-galaxy")

#: Everything that is allowed at the top of the artefact. A new entry is a decision; see build_ignore in galaxy.yml.
ALLOWED = frozenset(
    "CHANGELOG.md CONTRIBUTING.md FILES.json LICENSE MANIFEST.json README.md SECURITY.md bindep.txt changelogs "
    "docs examples "
    "inventories meta playbooks plugins rehearsal roles tests".split()
)
REQUIRED = frozenset(
    "CHANGELOG.md FILES.json LICENSE MANIFEST.json README.md docs meta/runtime.yml "
    "plugins/module_utils/daemon/__init__.py rehearsal/rehearse".split()
)
#: Never in an artefact, at any depth: caches, the tests that need the checkout, and a name that Galaxy refuses.
FORBIDDEN = re.compile(
    r"(^|/)(__pycache__|__main__\.py|\.[^/]+|[^/]+\.py[co]|[^/]+\.retry)(/|$)"
    r"|^tests/(?!config\.yml$|sanity(/|$))[^/]+"
)
#: The path of a Markdown link that names no host.
LINK = re.compile(r"\]\((?!https?:)([^)#\s]+)")


def check_contents(names: list[str]) -> list[str]:
    """Return an error for each forbidden path in `names`, and for each required path that is missing."""
    errors = [f"{name}: does not belong into the artefact" for name in names if FORBIDDEN.search(name)]
    tops = {name.split("/", 1)[0] for name in names}
    errors += [f"{top}: not in the list of what may be in the artefact" for top in sorted(tops - ALLOWED)]
    errors += [f"{name}: missing from the artefact" for name in sorted(REQUIRED - set(names))]
    return errors


def find_dead_links(root: Path) -> list[str]:
    """Return an error for each link in the Markdown files under ``root`` that leads to no file there."""
    return [
        f"{page.relative_to(root)}: the link to {target} leads to nothing in the artefact"
        for page in sorted(root.rglob("*.md"))
        for target in LINK.findall(page.read_text(encoding="utf-8"))
        if not ((path := (page.parent / target).resolve()).exists() and path.is_relative_to(root.resolve()))
    ]


def run_galaxy(*arguments: str | Path) -> None:
    """Run ansible-galaxy quietly, aware of our collections path.

    Raises subprocess.CalledProcessError when it fails. The reason is on standard error.
    """
    subprocess.run(
        [GALAXY, "collection", *arguments],
        check=True,
        stdout=subprocess.DEVNULL,
        env={**os.environ, "ANSIBLE_COLLECTIONS_PATH": str(COLLECTIONS)},
    )


def make_dev_version(release: str, commit_time: str, is_clean: bool, now: float) -> str:
    """Return the version of a build on the way to ``release``: below it, and above that of every older commit.

    ``commit_time`` is in seconds, or empty outside of git. With changes that are not committed, ``now`` counts.
    """
    seconds = int(commit_time) if commit_time and is_clean else int(now)
    return f"{release}-dev.{time.strftime('%Y%m%d%H%M%S', time.gmtime(seconds))}"


def run_git(*arguments: str) -> str:
    """Run git in this checkout and return its output, or an empty string if it fails."""
    result = subprocess.run(["git", "-C", ROOT, *arguments], capture_output=True, text=True, check=False)
    return result.stdout.strip() if result.returncode == 0 else ""


def set_version(artefact: Path, version: str) -> Path:
    """Give an artefact another version; return its new path. The version is in its manifest only."""
    path = artefact.with_name(f"steadfast-ha-{version}.tar.gz")
    with tarfile.open(artefact) as old, tarfile.open(path, "w:gz") as new:
        for member in old:
            content = old.extractfile(member)
            if member.name == "MANIFEST.json" and content:
                manifest = json.load(content)
                manifest["collection_info"]["version"] = version
                text = json.dumps(manifest, indent=1).encode()
                member.size = len(text)
                content = io.BytesIO(text)
            new.addfile(member, content)
    artefact.unlink()
    return path


def build_artefact() -> Path:
    """Build the artefact into ``build/`` and return its path; older ones are removed first."""
    for old in BUILD.glob("steadfast-ha-*.tar.gz"):
        old.unlink()
    run_galaxy("build", "--force", "--output-path", BUILD, ROOT)
    (artefact,) = BUILD.glob("steadfast-ha-*.tar.gz")
    if os.environ.get("STEADFAST_RELEASE_BUILD"):
        return artefact
    release = artefact.name.removeprefix("steadfast-ha-").removesuffix(".tar.gz")
    is_clean = not run_git("status", "--porcelain")
    return set_version(artefact, make_dev_version(release, run_git("log", "-1", "--format=%ct"), is_clean, time.time()))


def install_artefact(artefact: Path) -> Path:
    """Install the artefact into an empty collections path, as a user would, and return the installed directory."""
    shutil.rmtree(COLLECTIONS, ignore_errors=True)
    if COLLECTIONS.exists():
        # A stage with sudo has left compiled files of root. They go with `make clean`.
        COLLECTIONS.rename(COLLECTIONS.with_name(f"collections-of-root-{time.time_ns()}"))
    COLLECTIONS.mkdir(parents=True)
    run_galaxy("install", "--offline", "--force", "--collections-path", COLLECTIONS, artefact)
    return COLLECTIONS / "ansible_collections" / "steadfast" / "ha"


def main(arguments: list[str]) -> int:
    """Build, check, install."""
    if arguments != ["build"]:
        print("usage: artefact.py build", file=sys.stderr)
        return 2
    BUILD.mkdir(exist_ok=True)
    artefact = build_artefact()
    with tarfile.open(artefact) as archive:
        names = archive.getnames()
    errors = check_contents(names) or find_dead_links(install_artefact(artefact))
    if errors:
        first_errors = errors[:20] + ([f"... and {len(errors) - 20} more"] if len(errors) > 20 else [])
        print("\n".join(f"artefact: {error}" for error in first_errors), file=sys.stderr)
        return 1
    print(f"{artefact.relative_to(ROOT)}: {len(names)} entries, {artefact.stat().st_size // 1024} KiB")
    print(f"installed into {os.path.relpath(COLLECTIONS, ROOT)}")
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
