---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

title: steadfast.ha
changelog_filename_template: ../CHANGELOG.rst
changelog_filename_version_depth: 0
changes_file: changelog.yaml
changes_format: combined
changelog_sort: version
# kept, so that CHANGELOG.md can be written again from them at any time (make changelog)
keep_fragments: true
mention_ancestor: true
new_plugins_after_name: removed_features
notesdir: fragments
output_formats:
  - md
prelude_section_name: release_summary
prelude_section_title: Release summary
add_plugin_period: true
always_refresh: true
ignore_other_fragment_extensions: true
sanitize_changelog: true
trivial_section_name: trivial
use_fqcn: true
vcs: auto
sections:
  - [major_changes, Major changes]
  - [minor_changes, Minor changes]
  - [breaking_changes, Breaking changes and porting guide]
  - [deprecated_features, Deprecated features]
  - [removed_features, Removed features]
  - [security_fixes, Security Fixes]
  - [bugfixes, Bugfixes]
  - [known_issues, Known issues]
