---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

drill_baseline_ms: 1000
drill_steady_ms: 1500

# Where records of runs and drills are kept.
scenario_proof: "{{ lookup('ansible.builtin.env', 'MOLECULE_PROJECT_DIRECTORY') }}/build/molecule/{{ lab_name }}"
# For the tasks in molecule/lab/tasks.
scenario_system: redis_cluster
scenario_fingerprint: systemctl show --property=MainPID 'steadfast-redis@700*.service' | sort | grep MainPID
# Made once per lab; the client's probes use it.
scenario_probe_password: >-
  {{ lookup('ansible.builtin.password', (lab_driver | dirname | dirname | dirname) ~ '/build/lab/' ~ lab_name ~ '/probe.password', length=24) }}
# The lab's proxy to the Debian mirror, and the source archive there.
scenario_proxy: {http_proxy: "http://{{ lab_networks.service.router }}:3142"}
scenario_source:
  url: "{{ scenario_archive }}/pool/main/r/redis/redis_8.0.2.orig.tar.gz"
  checksum: sha256:caf3c0069f06fc84c5153bd2a348b204c578de80490c73857bee01d9b5d7401f
  version: 8.0.2
