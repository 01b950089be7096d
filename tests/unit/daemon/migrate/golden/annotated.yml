---
# Variables of the role pacemaker, made from ha.cf and haresources: to be reviewed before they are used.
#
# Heartbeat ran without fencing. A cluster that can't fence loses data when a node fails badly, so the role
# refuses to start without it: declare pacemaker_fence_devices (or say pacemaker_without_fencing, in words).
#
# What became of every line:
#   ha.cf:1: dropped: logfile /var/log/ha-log -- corosync and pacemaker log to the journal
#   ha.cf:2: dropped: keepalive 1000ms -- corosync passes its token on as fast as the network lets it
#   ha.cf:3: mapped: deadtime 8 -- becomes pacemaker_totem.token, so that a dead node is noticed within that time: 3636 ms, and 1.2 times that to agree
#   ha.cf:4: dropped: warntime 10 -- corosync warns when three quarters of the token's time have passed
#   ha.cf:5: dropped: udpport 694 -- corosync has ports of its own, which the role opens
#   ha.cf:6: mapped: mcast eth0 225.16.1.1 694 1 0 -- its device becomes a link of pacemaker_addresses, and corosync speaks unicast on it
#   ha.cf:7: mapped: auto_failback on -- becomes the score with which a group prefers its node, against resource-stickiness
#   ha.cf:8: kept: node node1.hoo.com -- a member: a host of the inventory group, whose name in the cluster is what `uname -n` says
#   ha.cf:9: kept: node node2.hoo.com -- a member: a host of the inventory group, whose name in the cluster is what `uname -n` says
#   ha.cf:10: dropped: crm on -- was about the resource manager inside heartbeat, which pacemaker is today
#   ha.cf:11: dropped: ping 172.16.0.1 -- without ipfail, nothing acted on it
#   ha.cf:12: dropped: compression bz2 -- only about heartbeat's own messages
#   ha.cf:13: dropped: compression_threshold 2 -- only about heartbeat's own messages
#   haresources:1: kept: 172.16.249.188 -- the same address, now watched every 5 seconds
#   haresources:1: mapped: httpd -- as the systemd unit httpd.service, now watched every 10 seconds
pacemaker_members:
  - node1.hoo.com
  - node2.hoo.com
pacemaker_addresses:
  - "{{ ansible_facts['eth0']['ipv4']['address'] }}"
pacemaker_totem:
  token: 3636
pacemaker_resource_defaults:
  resource-stickiness: 100
pacemaker_resources:
  - name: vip-172-16-249-188
    vip:
      address: "172.16.249.188"
  - name: httpd
    service:
      unit: httpd.service
pacemaker_groups:
  - name: group-1
    members:
      - vip-172-16-249-188
      - httpd
pacemaker_locations:
  - resource: group-1
    node: node1.hoo.com
    score: 200
