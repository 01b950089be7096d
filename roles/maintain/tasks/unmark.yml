---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Record that the node is done
  ansible.builtin.file:
    path: "{{ __maintain_mark_file }}"
    state: absent
