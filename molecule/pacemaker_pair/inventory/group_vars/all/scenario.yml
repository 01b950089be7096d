---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# hooks.yml links to the drill set of the demo. Ansible reads the files in the order of their names.
drill_title: "Pacemaker pair with a quorum device: what a failover costs, fencing included"
drill_baseline_ms: 1000
drill_steady_ms: 1500

# Where records of runs and drills are kept.
scenario_proof: "{{ lookup('ansible.builtin.env', 'MOLECULE_PROJECT_DIRECTORY') }}/build/molecule/{{ lab_name }}"
scenario_system: pacemaker
