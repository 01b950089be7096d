---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# In place of podman exec, which takes twenty times as long.
ansible_connection: steadfast_lab

# Machine and versions, which reports put beside their figures.
drill_about: "{{ lookup('ansible.builtin.pipe', __lab_about | map('quote') | join(' ')) | from_json }}"
__lab_about: ["{{ ansible_playbook_python }}", "{{ lab_driver | dirname }}/../../collection/tools/about.py"]

# Scenarios run side by side on a busy machine. A demo is held to the budgets as they follow from the timers.
drill_budget_factor: "{{ 3 if lookup('ansible.builtin.env', 'MOLECULE_PROJECT_DIRECTORY') else 1 }}"
