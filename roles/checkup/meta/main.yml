---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

galaxy_info:
  author: the steadfast.ha authors
  description: Check up and adopt clusters that others have built
  license: GPL-3.0-or-later
  min_ansible_version: "2.16"
  platforms:
    - name: Debian
      versions: [bookworm, trixie]
dependencies: []
# one play may check up first, and adopt then
allow_duplicates: true
