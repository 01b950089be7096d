# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Settings of Sphinx for `make site`."""

from __future__ import annotations

from urllib.parse import quote_plus

from docutils import nodes
from sphinx.addnodes import pending_xref
from sphinx.application import Sphinx
from sphinx.environment import BuildEnvironment

project = html_title = html_short_title = "steadfast.ha"
project_copyright = "2026 the steadfast.ha authors"
extensions = ["myst_parser", "sphinx_antsibull_ext", "sphinxcontrib.mermaid"]
myst_heading_anchors = 4
myst_fence_as_directive = ["mermaid"]
highlight_language = "text"
pygments_style = "ansible"
html_theme = "sphinx_ansible_theme"
html_theme_options = {"topbar_links": {}, "navigation_depth": 3}
html_show_sphinx = False
html_copy_source = False
html_static_path = ["static"]
html_css_files = ["site.css"]


def link_to_ansible(_app: Sphinx, _env: BuildEnvironment, link: pending_xref, text: nodes.Element) -> nodes.Node | None:
    """Let a label of Ansible's own documentation lead to its search. So the build needs no network."""
    label = link["reftarget"]
    if link.get("refdomain") != "std" or not link["refdoc"].startswith("plugins/") or "steadfast.ha" in label:
        return None
    words = quote_plus(label.removeprefix("ansible_collections.").replace("_", " "))
    return nodes.reference("", "", text, refuri=f"https://docs.ansible.com/ansible/latest/search.html?q={words}")


def setup(app: Sphinx) -> None:
    """Register the function above."""
    app.connect("missing-reference", link_to_ansible)
