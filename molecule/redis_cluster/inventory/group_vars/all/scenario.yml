---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# drills.yml links to molecule/lab/drills.
drill_baseline_ms: 1000
drill_steady_ms: 1500

# Where records of runs and drills are kept.
scenario_proof: "{{ lookup('ansible.builtin.env', 'MOLECULE_PROJECT_DIRECTORY') }}/build/molecule/{{ lab_name }}"
# For the tasks in molecule/lab/tasks.
scenario_system: redis_cluster
scenario_fingerprint: |
  stat --format '%n %Y %s' /etc/steadfast-redis/* /etc/systemd/system/steadfast-redis@*.service
  for socket in /run/steadfast-redis/*/socket; do
    REDISCLI_AUTH=$(cat /etc/steadfast-redis/password) {{ scenario_cli }} -s $socket cluster myid
  done
  systemctl show --property=Id,MainPID 'steadfast-redis@*.service'
# Made once per lab; the client's probes use it.
scenario_probe_password: >-
  {{ lookup('ansible.builtin.password', (lab_driver | dirname | dirname | dirname) ~ '/build/lab/' ~ lab_name ~ '/probe.password', length=24) }}
# What a planned change may cost a client.
scenario_planned: {"*": 1500, keys: {outage_ms: 1500, errors: 0, blind_ms: 1000, lost_writes: 0, lost_protected_writes: 0}}
# reshape.yml sets this to add a shard.
scenario_is_grown: false
# Writes or reads a thousand keys with redis-py. Arguments: write|read PORT CA_FILE. CA_FILE is empty without TLS.
scenario_keys: |
  import sys
  from redis.cluster import RedisCluster
  verb, port, ca_file = sys.argv[1:] if len(sys.argv) > 2 else (sys.argv[1], "7000", "")
  tls = {"ssl": True, "ssl_ca_certs": ca_file} if ca_file else {}
  cluster = RedisCluster(host="{{ hostvars.node1.lab_addresses.service }}", port=int(port), username="probe",
                       password=open("/root/probe.password").read().strip(), decode_responses=True, **tls)
  for number in range(1000):
      name = f"scenario:{number}"
      if verb == "write":
          cluster.set(name, name, ex=3600)
      elif cluster.get(name) != name:
          sys.exit(f"{name} is {cluster.get(name)!r}")
# Instances of a second cluster beside the first.
scenario_second: [{port: 7200}, {port: 7201}]
# Succeeds if the port refuses plain text and accepts a TLS handshake.
scenario_in_clear: |
  import socket, ssl, sys
  endpoint = (sys.argv[1], int(sys.argv[2]))
  with socket.create_connection(endpoint, 5) as plain:
      plain.sendall(b"PING\r\n" + bytes(100))
      try:
          answer = plain.recv(100)
      except ConnectionResetError:
          answer = b""
  if b"PONG" in answer or b"NOAUTH" in answer:
      sys.exit(f"it answers in clear: {answer!r}")
  context = ssl._create_unverified_context()
  with socket.create_connection(endpoint, 5) as plain, context.wrap_socket(plain) as encrypted:
      print(encrypted.version())
