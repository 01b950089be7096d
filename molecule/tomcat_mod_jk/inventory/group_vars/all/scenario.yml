---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Beside this file: the demo's drill set and the game day.
drill_baseline_ms: 1000
drill_steady_ms: 1500

# the lab's connection is root already
ansible_become: false

# Where records of runs and drills are kept.
scenario_proof: "{{ lookup('ansible.builtin.env', 'MOLECULE_PROJECT_DIRECTORY') }}/build/molecule/{{ lab_name }}"

# where the demo application is, once the client has built it
demo_dir: "{{ lab_driver | dirname | dirname | dirname }}/build/lab/{{ lab_name }}/applications"

node_addresses: ["{{ lab_addresses.cluster }}"]
node_manage_firewall: true

# No wrong answer, no session lost, nothing lost of what was confirmed. It takes minutes, so each outage counts and not their sum:
# an answer that takes more than the pace of a tenth of a second is one. A user who did not get to ask has lost nothing.
scenario_planned:
  "*": {longest_outage_ms: 1500, wrong: 0, lost_writes: 0, lost_sessions: 0, blind_ms: 1000}
  ping: {longest_outage_ms: 150, blind_ms: 500}
