---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Drain or undrain the node
  ansible.builtin.include_role:
    name: steadfast.ha.{{ __maintain_stage.system }}
    tasks_from: verb
  vars:
    ha_verb: "{{ __maintain_stage.name }}"
