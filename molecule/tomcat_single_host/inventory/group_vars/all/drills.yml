---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# With one machine, drills can only break processes.
drill_title: "Two Tomcats on one machine: what a user loses"
drill_client: client
drill_nodes: tomcat
# A drill breaks only one of two processes.
drill_accept_quorum_loss: yes, I accept losing quorum

drill_settled_command: >-
  python3 -c 'import re, urllib.request as web;
  [web.urlopen("http://127.0.0.1:%d/demo/count" % port, timeout=5) for port in (8080, 8180)];
  status = web.urlopen("http://127.0.0.1:8019/jk-status?cmd=list&mime=prop", timeout=5).read().decode();
  raise SystemExit(bool(re.search(r"state=ERR\s", status)))' 2>/dev/null
ha_system: tomcat

# The requests alternate between the two Tomcats.
drill_probes:
  - name: user
    kind: session
    target: "{{ hostvars.node1.lab_addresses.service }}"
    port: 80
    path: /demo/count?n={number}
    read_path: /demo/numbers
    identify: "served by \\S+/(\\S+)"
    expect_body: "numbers"
    timeout_ms: 20000

# mod_jk detects a missing process at once, so users should notice nothing. The budgets allow for a busy machine.
drill_series:
  - title: One Tomcat of two killed
    fault: process_kill
    target: node1
    options: &unit {unit: steadfast-tomcat@tomcat1.service}
    budgets: &gone {"*": {outage_ms: 1500, errors: 15, wrong: 0, lost_writes: 0, lost_sessions: 0}}
  - title: One Tomcat of two stopped in order
    fault: service_stop
    target: node1
    options: *unit
    heal: true
    # it stays away until it is healed
    settled_command: "true"
    budgets: *gone
