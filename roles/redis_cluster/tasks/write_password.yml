---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Before any instance gets it: a password that this run has generated must survive an interruption.
- name: Write the password file
  steadfast.ha.node_files:
    files:
      - path: ["{{ __redis_cluster_config.password_file }}"]
        content: "{{ __redis_cluster_config.passwords[0] }}\n"
        mode: "0600"
  diff: false
