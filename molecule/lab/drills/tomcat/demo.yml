---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The drills of `make demo SYSTEM=tomcat`: what a user with a session sees. The user's Tomcat is killed, is stopped, and loses its power or
# its network. Then the active balancer loses its power.

drill_title: "Tomcat behind mod_jk: what a user loses"
drill_client: client
drill_nodes: "{{ groups.mod_jk + groups.tomcat }}"
# The holder is the balancer with the VIP. Drills select a Tomcat by name.
drill_vip: "{{ lab_networks.service.vips[0] }}"
drill_service: steadfast-tomcat@main.service
drill_log_reader: any

drill_power_off_command: "{{ lab_driver }} power off {{ node }} --lab {{ lab_name }}"
drill_power_on_command: "{{ lab_driver }} power on {{ node }} --lab {{ lab_name }}"

# A Tomcat must serve its application. A balancer must have no worker in the error state.
drill_healthy_command: &healthy >-
  case " {{ groups.tomcat | join(' ') }} " in
  *" $NODE "*) python3 -c 'import urllib.request as web; web.urlopen("http://127.0.0.1:8080/demo/count", timeout=5)' 2>/dev/null;;
  *) systemctl is-active --quiet keepalived.service {{ lab_apache }}.service && python3 -c 'import os, re, urllib.request as web;
  status = web.urlopen("http://127.0.0.1:8019/jk-status?cmd=list&mime=prop", timeout=5).read().decode();
  lost = set(re.findall(r"worker.(\S+).state=ERR\s", status));
  raise SystemExit(bool(lost))' 2>/dev/null;;
  esac

# The software of a node, for the report.
drill_about_command: >-
  case " {{ groups.tomcat | join(' ') }} " in
  *" $NODE "*) echo "$(journalctl --unit='steadfast-tomcat@*' --output=cat | grep -o 'Apache Tomcat/[0-9.]*' | tail -n 1),
  $(java -version 2>&1 | head -n 1)";;
  *) dpkg-query --show --showformat '${Package} ${Version}, ' apache2 libapache2-mod-jk keepalived 2> /dev/null || rpm -q httpd mod_jk keepalived | xargs;;
  esac

# Two users write into their sessions ten times a second, wait for each answer, and read everything back at the end. One starts on the
# Tomcat that the drills break. The other starts on another Tomcat.
__drill_user: &user
  kind: session
  target: "{{ drill_vip }}"
  port: 80
  path: /demo/count?n={number}
  read_path: /demo/numbers
  identify: "served by (\\S+)/main"
  expect_body: "numbers"
  interval_ms: 100
  timeout_ms: 20000
  # Without it, a request that is in the balancer at its power loss waits for the timeout. A drill cannot choose that moment.
  tcp_keepalive: true
drill_probes:
  - {<<: *user, name: user, cookie: JSESSIONID=begin.app1}
  - {<<: *user, name: other, cookie: JSESSIONID=begin.app2}
  - {name: ping, kind: icmp, target: "{{ drill_vip }}", interval_ms: 10, timeout_ms: 1000}

# The failover bounds, in milliseconds. A late answer counts as an outage.
# gone: the end of a Tomcat process is detected at once.
# silence: mod_jk needs 2 s (ping_timeout, then socket_connect_timeout). Tomcat's sender needs 5 s more to give up on a peer.
# frozen: like silence, but a request in progress waits for reply_timeout, 10 s in the lab. A drill cannot choose that moment. Published
# reports must meet `silence` if no request was in progress.
# retry: when mod_jk retries a Tomcat that is still silent, that request waits 1 s.
# reunion: a peer that returns may delay one more page by up to 5 s, on an old connection (docs/systems/tomcat.md).
# address: the bounds of the keepalived group. A connected client retransmits after 1 s.
drill_promised:
  gone: 500
  silence: 7700
  frozen: 12000
  retry: 1300
  reunion: 6000
  lossy: 1400
  balancer: 2000
  apache: 3000
  address: "{{ hostvars[groups.keepalived[0]] | steadfast.ha.keepalived_failover_bounds(groups.keepalived) }}"
# The budgets allow three times these values, for a busy machine. `make figures` does not.
drill_room: "{{ lookup('ansible.builtin.env', 'STEADFAST_ROOM') | default('3', true) }}"

# No write that Tomcat has confirmed may be lost. A request that the probe could not send in time is not a loss.
__drill_no_loss: &no_loss {wrong: 0, lost_writes: 0, lost_sessions: 0, blind_ms: "{{ drill_room | float * 100 }}"}
# The address answers all the time.
__drill_vip_up: &vip_up {outage_ms: 150, blind_ms: "{{ drill_room | float * 100 }}"}
drill_allowed:
  gone: {"*": {<<: *no_loss, outage_ms: "{{ drill_room | float * drill_promised.gone }}", errors: "{{ drill_room | float * 5 }}"}, ping: *vip_up}
  silence: {"*": {<<: *no_loss, outage_ms: "{{ drill_room | float * drill_promised.silence }}"}, ping: *vip_up}
  # the request in progress gets an error
  frozen:
    "*": {outage_ms: "{{ drill_room | float * drill_promised.frozen }}", wrong: 1, lost_writes: 0, lost_sessions: 0, blind_ms: "{{ drill_room | float * 100 }}"}
    ping: *vip_up
  retry: {"*": {<<: *no_loss, outage_ms: "{{ drill_room | float * drill_promised.retry }}"}, ping: *vip_up}
  reunion: {"*": {<<: *no_loss, outage_ms: "{{ drill_room | float * drill_promised.reunion }}"}, ping: *vip_up}
  lossy: {"*": {<<: *no_loss, longest_outage_ms: "{{ drill_room | float * drill_promised.lossy }}"}, ping: *vip_up}
  apache: {"*": {<<: *no_loss, outage_ms: "{{ drill_room | float * drill_promised.apache }}"}, ping: *vip_up}
  apache_broken:
    "*": {<<: *no_loss, outage_ms: "{{ drill_room | float * drill_promised.address.web.check_fault }}"}
    ping: "{{ drill_room | float * drill_promised.address.web.clean_stop }}"
  address:
    "*": {<<: *no_loss, outage_ms: "{{ drill_room | float * drill_promised.retry }}"}
    ping: "{{ drill_room | float * drill_promised.address.web.clean_stop }}"
  balancer:
    "*": {<<: *no_loss, outage_ms: "{{ drill_room | float * drill_promised.balancer }}", errors: "{{ drill_room | float * 20 }}"}
    ping: "{{ drill_room | float * drill_promised.address.web.silent_loss }}"

drill_series:
  - {title: Tomcat of the user killed, fault: process_kill, target: app1, budgets: "{{ drill_allowed.gone }}"}
  - {title: Tomcat of the user stopped in order, fault: service_stop, target: app1, heal: true, budgets: "{{ drill_allowed.gone }}"}
  - {title: Power loss of the user's Tomcat, fault: power_off, target: app1, budgets: "{{ drill_allowed.silence }}"}
  - {title: Return of the lost Tomcat, fault: power_on, target: last, settled_command: *healthy, budgets: "{{ drill_allowed.reunion }}"}
  - title: Tomcat of the user cut off from balancers and peers
    fault: cut
    target: app1
    from: others
    budgets: "{{ drill_allowed.silence }}"
  - {title: The cut ends, fault: heal, target: last, settled_command: *healthy, budgets: "{{ drill_allowed.reunion }}"}
  - {title: Power loss of the balancer with the address, fault: power_off, target: holder, budgets: "{{ drill_allowed.balancer }}"}
  - {title: Return of the lost balancer, fault: power_on, target: last, settled_command: *healthy, budgets: "{{ drill_allowed.gone }}"}
