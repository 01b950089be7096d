---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# After a reload, keepalived reports a changed check as good until it has failed often enough.
- name: Wait until keepalived has judged the new checks
  ansible.builtin.wait_for:
    timeout: "{{ __cluster_steps.trial.seconds }}"
  when: "'trial' in __cluster_steps"

- name: Record that keepalived has judged the new checks
  steadfast.ha.node_files:
    files:
      - {path: ["{{ __keepalived_config.trial_file }}"], state: absent}
  diff: false
  when: "'trial' in __cluster_steps"
