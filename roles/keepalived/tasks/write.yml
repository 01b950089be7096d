---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The role cluster runs this file, then reloads or restarts the daemon.
- name: Bring the package to the version that is asked for
  ansible.builtin.package:
    name: "{{ __keepalived_package }}"
  when: keepalived_version | length > 0

- name: Write keepalived.conf
  ansible.builtin.copy:
    content: "{{ __keepalived_draft.drafts[inventory_hostname].config }}"
    dest: "{{ keepalived_config_dir }}/keepalived.conf"
    owner: root
    group: root
    mode: "0600"
    # what somebody else wrote is kept beside it, with the date in its name
    backup: "{{ __keepalived_trial.keeps_copy }}"
  # shown with the plan, without passwords
  diff: false
