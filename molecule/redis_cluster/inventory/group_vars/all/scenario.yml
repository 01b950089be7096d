---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Beside this file: the demo's drill set.
drill_baseline_ms: 1000
drill_steady_ms: 1500

# Where records of runs and drills are kept.
scenario_proof: "{{ lookup('ansible.builtin.env', 'MOLECULE_PROJECT_DIRECTORY') }}/build/molecule/{{ lab_name }}"
# Made once per lab; the client's probes use it.
scenario_probe_password: >-
  {{ lookup('ansible.builtin.password', (lab_driver | dirname | dirname | dirname) ~ '/build/lab/' ~ lab_name ~ '/probe.password', length=24) }}
# What a planned change may cost a client.
scenario_planned: {"*": 1500, keys: {outage_ms: 1500, errors: 0, blind_ms: 1000, lost_writes: 0, lost_protected_writes: 0}}
# One shard more on the way.
scenario_is_grown: false
# Writes or reads a thousand keys through the client library that applications use: write|read PORT CA_FILE, which is empty for a cluster in clear.
scenario_keys: |
  import sys
  from redis.cluster import RedisCluster
  verb, port, authority = sys.argv[1:] if len(sys.argv) > 2 else (sys.argv[1], "7000", "")
  tls = {"ssl": True, "ssl_ca_certs": authority} if authority else {}
  found = RedisCluster(host="{{ hostvars.node1.lab_addresses.service }}", port=int(port), username="probe",
                       password=open("/root/probe.password").read().strip(), decode_responses=True, **tls)
  for number in range(1000):
      name = f"scenario:{number}"
      if verb == "write":
          found.set(name, name, ex=3600)
      elif found.get(name) != name:
          sys.exit(f"{name} is {found.get(name)!r}")
# Instances of a second cluster beside the first.
scenario_second: [{port: 7200}, {port: 7201}]
# Succeeds when words in clear are turned away; that TLS is spoken there is seen by the first byte of a handshake.
scenario_in_clear: |
  import socket, ssl, sys
  where = (sys.argv[1], int(sys.argv[2]))
  with socket.create_connection(where, 5) as plain:
      plain.sendall(b"PING\r\n" + bytes(100))
      try:
          answer = plain.recv(100)
      except ConnectionResetError:
          answer = b""
  if b"PONG" in answer or b"NOAUTH" in answer:
      sys.exit(f"it answers in clear: {answer!r}")
  trusting = ssl._create_unverified_context()
  with socket.create_connection(where, 5) as plain, trusting.wrap_socket(plain) as sealed:
      print(sealed.version())
