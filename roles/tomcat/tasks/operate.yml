---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The verbs have the same tasks as any change.
- name: Drain or undrain the node, restart the instances, or load the new secrets
  ansible.builtin.include_tasks: change.yml
