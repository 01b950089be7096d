---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Record that the node is done
  steadfast.ha.node_files:
    files:
      - {path: ["{{ __maintain_mark_file }}"], state: absent}
