---
# Variables of the role pacemaker, made from ha.cf and haresources: to be reviewed before they are used.
#
# Heartbeat ran without fencing. A cluster that can't fence loses data when a node fails badly, so the role
# refuses to start without it: declare pacemaker_fence_devices (or say pacemaker_without_fencing, in words).
#
# What became of every line:
#   ha.cf:1: dropped: debugfile /var/log/ha-debug -- corosync and pacemaker log to the journal
#   ha.cf:3: dropped: logfile /var/log/ha-log -- corosync and pacemaker log to the journal
#   ha.cf:5: dropped: logfacility local0 -- corosync and pacemaker log to the journal
#   ha.cf:7: dropped: keepalive 2 -- corosync passes its token on as fast as the network lets it
#   ha.cf:9: mapped: deadtime 30 -- becomes pacemaker_totem.token, so that a dead node is noticed within that time: 13636 ms, and 1.2 times that to agree
#   ha.cf:11: dropped: warntime 10 -- corosync warns when three quarters of the token's time have passed
#   ha.cf:13: dropped: initdead 60 -- a node that starts in a pair waits until it has seen the other one (wait_for_all), however long that takes
#   ha.cf:15: dropped: udpport 694 -- corosync has ports of its own, which the role opens
#   ha.cf:17: mapped: ucast eth0 192.168.0.22 -- its device becomes a link of pacemaker_addresses, and corosync speaks unicast on it
#   ha.cf:19: mapped: auto_failback on -- becomes the score with which a group prefers its node, against resource-stickiness
#   ha.cf:21: kept: node master -- a member: a host of the inventory group, whose name in the cluster is what `uname -n` says
#   ha.cf:23: kept: node slave -- a member: a host of the inventory group, whose name in the cluster is what `uname -n` says
#   ha.cf:25: mapped: ping 192.168.0.250 -- becomes a host of the ping resource
#   ha.cf:27: mapped: respawn hacluster /usr/lib/heartbeat/ipfail -- a ping resource on every node, by which groups choose their place
#   haresources:1: kept: 192.168.0.30/24/eth0:0 -- the same address, now watched every 5 seconds
#   haresources:1: mapped: nginx -- as the systemd unit nginx.service, now watched every 10 seconds
pacemaker_members:
  - master
  - slave
pacemaker_addresses:
  - "{{ ansible_facts['eth0']['ipv4']['address'] }}"
pacemaker_totem:
  token: 13636
pacemaker_resource_defaults:
  resource-stickiness: 100
pacemaker_resources:
  - name: vip-192-168-0-30
    vip:
      address: "192.168.0.30"
      prefix: 24
      device: eth0
  - name: nginx
    service:
      unit: nginx.service
  - name: ping
    agent: "ocf:pacemaker:ping"
    parameters:
      host_list: "192.168.0.250"
      multiplier: 1000
      dampen: "5s"
pacemaker_groups:
  - name: group-1
    members:
      - vip-192-168-0-30
      - nginx
pacemaker_locations:
  - resource: group-1
    node: master
    score: 200
  - resource: group-1
    rule:
      score_attribute: pingd
      expressions:
        - attribute: pingd
          operation: defined
pacemaker_clones:
  - name: ping-clone
    resource: ping
