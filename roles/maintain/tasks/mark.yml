---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Record which systems this run drains
  ansible.builtin.copy:
    dest: "{{ __maintain_mark_file }}"
    content: "{{ __maintain_stage.drained | join(' ') }}\n"
    mode: "0644"
