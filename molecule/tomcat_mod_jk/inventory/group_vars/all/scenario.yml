---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The other files here link to molecule/lab/drills.
drill_baseline_ms: 1000
drill_steady_ms: 1500

# the lab's connection is root already
ansible_become: false

scenario_system: tomcat
# No host has all three directories, so find always fails.
scenario_fingerprint: >-
  (find /var/lib/steadfast-tomcat/instances/*/conf /etc/steadfast-tomcat /etc/{{ lab_apache }} -printf '%p %T@ %s\n' 2>/dev/null || true;
  systemctl show --property=Id,MainPID 'steadfast-tomcat@*.service' {{ lab_apache }}.service) | sort
# Where records of runs and drills are kept.
scenario_proof: "{{ lookup('ansible.builtin.env', 'MOLECULE_PROJECT_DIRECTORY') }}/build/molecule/{{ lab_name }}"

# where the demo application is, once the client has built it
demo_dir: "{{ lab_driver | dirname | dirname | dirname }}/build/lab/{{ lab_name }}/applications"

# Without a package of Tomcat 10 or later, the application is built for Tomcat 9. On EL, that comes from its archive.
scenario_is_tomcat_9: "{{ lab_os_family == 'RedHat' or lab_release == 'ubuntu-22.04' }}"
scenario_archive_record: "{{ demo_dir }}/archive.json"

node_addresses: ["{{ lab_addresses.cluster }}"]
node_manage_firewall: true

# No wrong answer, no lost session, no lost write. A change takes minutes, so the budget is for the longest outage, not for the sum. An
# answer that takes over 100 ms is an outage. A request that the probe could not send is not a loss.
scenario_planned:
  "*": {longest_outage_ms: 1500, wrong: 0, lost_writes: 0, lost_sessions: 0, blind_ms: 1000}
  ping: {longest_outage_ms: 150, blind_ms: 500}

# The application local is there to show what happens to sessions that are not replicated.
ha_accept: ["not-distributable:/local"]
