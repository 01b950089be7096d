---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

collections:
  # Your clone of steadfast.ha. With type: git, the name can be its URL, and version a tag.
  - name: ../steadfast.ha
    type: dir
