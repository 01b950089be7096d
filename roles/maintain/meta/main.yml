---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

galaxy_info:
  author: the steadfast.ha authors
  description: Patch and reboot the nodes of all clusters, one at a time
  license: GPL-3.0-or-later
  min_ansible_version: "2.16"
  platforms:
    - name: Debian
      versions: [bookworm, trixie]
dependencies: []
# one play may maintain several clusters
allow_duplicates: true
