---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Debian and Ubuntu. Source: the archives of Debian 12 and 13, where tar and dpkg are essential packages.
# elasticsearch_install -> the packages of the programs with which the role downloads and unpacks Elasticsearch.
__elasticsearch_tool_packages: {archive: [], package: [], repository: []}
# With NoNewPrivileges, Debian's policy keeps Java out of its own domain, and it cannot start in another. Both domains are unconfined.
__elasticsearch_selinux_rules: ["initrc_t:unconfined_java_t:process2:nnp_transition"]
