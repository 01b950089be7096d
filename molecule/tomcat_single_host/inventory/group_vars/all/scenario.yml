---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

drill_baseline_ms: 1000
drill_steady_ms: 1500

# the lab's connection is root already
ansible_become: false

scenario_system: tomcat
# Where records of runs and drills are kept.
scenario_proof: "{{ lookup('ansible.builtin.env', 'MOLECULE_PROJECT_DIRECTORY') }}/build/molecule/{{ lab_name }}"

# where the demo application is, once the client has built it, and the same for Tomcat 9
scenario_applications: "{{ lab_driver | dirname | dirname | dirname }}/build/lab/{{ lab_name }}/applications"
demo_dir: "{{ scenario_applications }}"
scenario_javax_dir: "{{ scenario_applications }}/javax"
# path, version and checksum of the downloaded archive
scenario_archive: "{{ hostvars.localhost.scenario_fetched.stdout | from_json }}"
