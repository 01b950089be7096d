# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Copies the pages of the installed collection into the source directory of the site.

``site_pages.py COLLECTION SOURCE``. README.md becomes the first page. A link to an example, which is a file or a
directory and no page, leads to a new page that shows its files.
"""

from __future__ import annotations

import re
import shutil
import sys
from pathlib import Path

from artefact import LINK

#: suffix of a file -> the name of its language in Pygments
LANGUAGES = {".yml": "yaml", ".json": "json", ".md": "markdown"}


def render_example(path: Path, root: Path) -> str:
    """Return a page that shows a file, or all files of a directory."""
    files = sorted(file for file in path.rglob("*") if file.is_file()) if path.is_dir() else [path]
    sections = [
        f"## `{file.relative_to(root)}`\n\n````{LANGUAGES.get(file.suffix, 'text')}\n{file.read_text('utf-8')}````\n"
        for file in files
    ]
    return "\n".join([f"---\norphan: true\n---\n# {path.relative_to(root)}\n", *sections])


def convert_page(page: Path, root: Path, source: Path) -> str:
    """Return the text of a page with the links of the site. Write the pages of the examples that it links to."""

    def convert_link(link: re.Match[str]) -> str:
        target = (page.parent / link[1]).resolve()
        if target == root / "README.md":
            return link[0].replace("README.md", "index.md")
        if target.is_relative_to(root / "docs") or target.suffix == ".md":
            return link[0]
        example = source / f"{target.relative_to(root)}.md"
        example.parent.mkdir(parents=True, exist_ok=True)
        example.write_text(render_example(target, root), encoding="utf-8")
        return f"{link[0].rstrip('/')}.md"

    return LINK.sub(convert_link, page.read_text(encoding="utf-8"))


def main(root: Path, source: Path) -> None:
    """Fill ``source``. Its index.md has only the navigation so far."""
    shutil.copytree(root / "docs", source / "docs")
    for page in [*root.glob("docs/**/*.md"), root / "CHANGELOG.md", root / "CONTRIBUTING.md", root / "SECURITY.md"]:
        (source / page.relative_to(root)).write_text(convert_page(page, root, source), encoding="utf-8")
    index = source / "index.md"
    index.write_text(f"{convert_page(root / 'README.md', root, source)}\n{index.read_text('utf-8')}", encoding="utf-8")


if __name__ == "__main__":
    main(*(Path(argument).resolve() for argument in sys.argv[1:]))
