---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# If this run is interrupted, the checks are no longer new to the next one. This file makes it wait for them anyway.
- name: Record that keepalived has to judge new checks
  steadfast.ha.node_files:
    files:
      - {path: ["{{ __keepalived_config.trial_file }}"], content: "{{ __cluster_steps.trial.seconds }} s"}
  diff: false
  when: "'trial' in __cluster_steps"
