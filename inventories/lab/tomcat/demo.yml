---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The drills of `make demo SYSTEM=tomcat`: what a user notices who is in the middle of something when his Tomcat is killed,
# stopped, loses its power or its network, and when the balancer that he speaks to loses its power.

drill_title: "Tomcat behind mod_jk: what a user loses"
drill_client: client
drill_nodes: "{{ groups.mod_jk + groups.tomcat }}"
# the holder is the balancer that has the address; Tomcats are named
drill_vip: "{{ lab_networks.service.vips[0] }}"
drill_service: steadfast-tomcat@main.service
drill_log_reader: juli

drill_power_off_command: "{{ lab_driver }} power off {{ node }} --lab {{ lab_name }}"
drill_power_on_command: "{{ lab_driver }} power on {{ node }} --lab {{ lab_name }}"

# A Tomcat serves its application; a balancer has given up on no Tomcat but the one that is away.
drill_healthy_command: &well >-
  case " {{ groups.tomcat | join(' ') }} " in
  *" $NODE "*) python3 -c 'import urllib.request as web; web.urlopen("http://127.0.0.1:8080/demo/count", timeout=5)' 2>/dev/null;;
  *) systemctl is-active --quiet keepalived.service apache2.service && python3 -c 'import os, re, urllib.request as web;
  told = web.urlopen("http://127.0.0.1:8019/jk-status?cmd=list&mime=prop", timeout=5).read().decode();
  lost = set(re.findall(r"worker.(\S+).state=ERR\s", told));
  raise SystemExit(bool(lost))' 2>/dev/null;;
  esac

# Beside the figures: what runs on a node.
drill_about_command: >-
  case " {{ groups.tomcat | join(' ') }} " in
  *" $NODE "*) echo "$(dpkg-query --show --showformat '${Package} ${Version}' 'tomcat1?-common'), $(java -version 2>&1 | head -n 1)";;
  *) dpkg-query --show --showformat '${Package} ${Version}, ' apache2 libapache2-mod-jk keepalived;;
  esac

# Two users who write into their sessions ten times a second, wait for each answer and read everything back at the end: one
# begins at the Tomcat that is broken, the other one at another.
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

# Milliseconds, where an answer that is late counts as an outage. A Tomcat that is gone is noticed at once. One that is silent costs
# mod_jk two seconds to notice (ping_timeout, then socket_connect_timeout) and Tomcat's sender another five until it gives up on a
# peer. One that is frozen is silent too, but when it is in the middle of a request, it holds that for mod_jk's reply_timeout, 10 s in
# the lab, and a drill can't choose: published reports are held to silence where nobody was. Whoever asks for the
# session of a Tomcat that is silent still, when it is time to try that one again, waits one of the two seconds, too. A peer
# that comes back, with its network or after a power loss, may hold up one more page for up to those five seconds, where it goes
# through a connection of before (docs/roles/tomcat.md). What moves an address is the keepalived group's; a client that was
# connected repeats itself after a second.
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
# A busy machine gets three times that; `make figures` holds its reports to what is promised.
drill_room: "{{ lookup('ansible.builtin.env', 'STEADFAST_ROOM') | default('3', true) | float }}"

# Of what Tomcat has confirmed nothing may be lost, whatever breaks. A user who did not get to ask in time has lost nothing.
__drill_kept: &kept {wrong: 0, lost_writes: 0, lost_sessions: 0, blind_ms: "{{ drill_room * 100 }}"}
# The address answers all the time.
__drill_there: &there {outage_ms: 150, blind_ms: "{{ drill_room * 100 }}"}
drill_allowed:
  gone: {"*": {<<: *kept, outage_ms: "{{ drill_room * drill_promised.gone }}", errors: "{{ drill_room * 5 }}"}, ping: *there}
  silence: {"*": {<<: *kept, outage_ms: "{{ drill_room * drill_promised.silence }}"}, ping: *there}
  # the request that it held is answered with an error
  frozen:
    "*": {outage_ms: "{{ drill_room * drill_promised.frozen }}", wrong: 1, lost_writes: 0, lost_sessions: 0, blind_ms: "{{ drill_room * 100 }}"}
    ping: *there
  retry: {"*": {<<: *kept, outage_ms: "{{ drill_room * drill_promised.retry }}"}, ping: *there}
  reunion: {"*": {<<: *kept, outage_ms: "{{ drill_room * drill_promised.reunion }}"}, ping: *there}
  lossy: {"*": {<<: *kept, longest_outage_ms: "{{ drill_room * drill_promised.lossy }}"}, ping: *there}
  apache: {"*": {<<: *kept, outage_ms: "{{ drill_room * drill_promised.apache }}"}, ping: *there}
  apache_broken:
    "*": {<<: *kept, outage_ms: "{{ drill_room * drill_promised.address.web.check_fault }}"}
    ping: "{{ drill_room * drill_promised.address.web.clean_stop }}"
  address:
    "*": {<<: *kept, outage_ms: "{{ drill_room * drill_promised.retry }}"}
    ping: "{{ drill_room * drill_promised.address.web.clean_stop }}"
  balancer:
    "*": {<<: *kept, outage_ms: "{{ drill_room * drill_promised.balancer }}", errors: "{{ drill_room * 20 }}"}
    ping: "{{ drill_room * drill_promised.address.web.silent_loss }}"

drill_series:
  - {title: Tomcat of the user killed, fault: process_kill, target: app1, budgets: "{{ drill_allowed.gone }}"}
  - {title: Tomcat of the user stopped in order, fault: service_stop, target: app1, heal: true, budgets: "{{ drill_allowed.gone }}"}
  - {title: Power loss of the user's Tomcat, fault: power_off, target: app1, budgets: "{{ drill_allowed.silence }}"}
  - {title: Return of the lost Tomcat, fault: power_on, target: last, settled_command: *well, budgets: "{{ drill_allowed.reunion }}"}
  - title: Tomcat of the user cut off from balancers and peers
    fault: cut
    target: app1
    from: others
    budgets: "{{ drill_allowed.silence }}"
  - {title: The cut ends, fault: heal, target: last, settled_command: *well, budgets: "{{ drill_allowed.reunion }}"}
  - {title: Power loss of the balancer with the address, fault: power_off, target: holder, budgets: "{{ drill_allowed.balancer }}"}
  - {title: Return of the lost balancer, fault: power_on, target: last, settled_command: *well, budgets: "{{ drill_allowed.gone }}"}
