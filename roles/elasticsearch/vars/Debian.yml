---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Debian and Ubuntu. Source: the archives of Debian 12 and 13, where tar and dpkg are essential packages.
# elasticsearch_install -> the packages of the programs with which the role downloads and unpacks Elasticsearch.
__elasticsearch_tool_packages: {archive: [], package: [], repository: []}
