---
# Variables of the role pacemaker, made from ha.cf and haresources: to be reviewed before they are used.
#
# Heartbeat ran without fencing. A cluster that can't fence loses data when a node fails badly, so the role
# refuses to start without it: declare pacemaker_fence_devices (or say pacemaker_without_fencing, in words).
#
# Left to do:
#   ha.cf:11: dropped: serial /dev/ttyS0 -- corosync has no serial links: give the cluster a second network
#   ha.cf:13: dropped: watchdog /dev/watchdog -- a watchdog belongs to SBD: declare fence_sbd, or diskless SBD, where you want one
#   ha.cf:14: dropped: stonith_host * ssh ... -- becomes a fence device, whose parameters have other names: declare it in pacemaker_fence_devices
#   ha.cf:19: dropped: respawn root /usr/local/bin/collector -- make it a systemd unit that is enabled on every node, or a clone
#   haresources:1: dropped: drbddisk::r0 -- needs a promotable clone of ocf:linbit:drbd and constraints, see the guide to the migration
#   haresources:4: dropped: custom::one::two -- a script with arguments has no counterpart: make it a systemd unit, or write an OCF agent
#
# What became of every line:
#   ha.cf:2: dropped: logfacility local0 -- corosync and pacemaker log to the journal
#   ha.cf:3: dropped: keepalive 500ms -- corosync passes its token on as fast as the network lets it
#   ha.cf:4: mapped: deadtime 5 -- becomes pacemaker_totem.token, so that a dead node is noticed within that time: 2272 ms, and 1.2 times that to agree
#   ha.cf:5: dropped: warntime 800ms -- corosync warns when three quarters of the token's time have passed
#   ha.cf:6: dropped: initdead 30 -- a node that starts in a pair waits until it has seen the other one (wait_for_all), however long that takes
#   ha.cf:7: dropped: deadping 10 -- the ping resource is asked every 10 seconds, and dampens for 5
#   ha.cf:8: dropped: udpport 694 -- corosync has ports of its own, which the role opens
#   ha.cf:9: mapped: bcast eth1 -- its device becomes a link of pacemaker_addresses, and corosync speaks unicast on it
#   ha.cf:10: mapped: ucast eth0 192.0.2.12 -- its device becomes a link of pacemaker_addresses, and corosync speaks unicast on it
#   ha.cf:11: dropped: serial /dev/ttyS0 -- corosync has no serial links: give the cluster a second network
#   ha.cf:12: dropped: baud 19200 -- corosync has no serial links
#   ha.cf:13: dropped: watchdog /dev/watchdog -- a watchdog belongs to SBD: declare fence_sbd, or diskless SBD, where you want one
#   ha.cf:14: dropped: stonith_host * ssh ... -- becomes a fence device, whose parameters have other names: declare it in pacemaker_fence_devices
#   ha.cf:15: mapped: auto_failback off -- becomes the score with which a group prefers its node, against resource-stickiness
#   ha.cf:16: mapped: ping_group gateways 192.0.2.1 192.0.2.2 -- becomes a host of the ping resource
#   ha.cf:17: mapped: ping 192.0.2.3 -- becomes a host of the ping resource
#   ha.cf:18: mapped: respawn hacluster /usr/lib/heartbeat/ipfail -- a ping resource on every node, by which groups choose their place
#   ha.cf:19: dropped: respawn root /usr/local/bin/collector -- make it a systemd unit that is enabled on every node, or a clone
#   ha.cf:20: dropped: apiauth ipfail gid=haclient uid=hacluster -- pacemaker_acl_users sets who may use the cluster
#   ha.cf:21: dropped: crm off -- was about the resource manager inside heartbeat, which pacemaker is today
#   ha.cf:22: kept: node db1 db2 -- a member: a host of the inventory group, whose name in the cluster is what `uname -n` says
#   haresources:1: dropped: drbddisk::r0 -- needs a promotable clone of ocf:linbit:drbd and constraints, see the guide to the migration
#   haresources:1: kept: Filesystem::/dev/drbd0::/srv/db::ext4::noatime -- the same mount, now watched
#   haresources:1: kept: IPaddr2::192.0.2.50/24/eth0/192.0.2.255 -- the same address, now watched every 5 seconds
#   haresources:2: mapped: postgresql -- as the systemd unit postgresql.service, now watched every 10 seconds
#   haresources:2: mapped: MailTo::ops@example.org::Failover -- by the agent ocf:heartbeat:MailTo, which is asked whether it runs
#   haresources:3: kept: IPv6addr::2001:db8::50/64/eth0 -- the same address, now watched every 5 seconds
#   haresources:3: mapped: apache::/etc/apache2/apache2.conf -- by the agent ocf:heartbeat:apache, which is asked whether it runs
#   haresources:3: mapped: systemd:app.service -- as the systemd unit app.service, now watched every 10 seconds
#   haresources:4: kept: 192.0.2.51 -- the same address, now watched every 5 seconds
#   haresources:4: kept: ocf:heartbeat:Dummy::state=/run/dummy -- the same agent
#   haresources:4: dropped: custom::one::two -- a script with arguments has no counterpart: make it a systemd unit, or write an OCF agent
#   haresources:4: mapped: postgresql -- as the systemd unit postgresql.service, now watched every 10 seconds
pacemaker_members:
  - db1
  - db2
pacemaker_addresses:
  - "{{ ansible_facts['eth1']['ipv4']['address'] }}"
  - "{{ ansible_facts['eth0']['ipv4']['address'] }}"
pacemaker_totem:
  token: 2272
pacemaker_resource_defaults:
  resource-stickiness: 100
pacemaker_resources:
  - name: fs-srv-db
    filesystem:
      device: /dev/drbd0
      directory: /srv/db
      type: ext4
      options: noatime
  - name: vip-192-0-2-50
    vip:
      address: "192.0.2.50"
      prefix: 24
      device: eth0
    parameters:
      broadcast: "192.0.2.255"
  - name: postgresql
    service:
      unit: postgresql.service
  - name: MailTo
    agent: "ocf:heartbeat:MailTo"
    parameters:
      email: "ops@example.org"
      subject: Failover
  - name: vip-2001-db8-50
    vip:
      address: "2001:db8::50"
      prefix: 64
      device: eth0
  - name: apache
    agent: "ocf:heartbeat:apache"
    parameters:
      configfile: /etc/apache2/apache2.conf
  - name: app
    service:
      unit: app.service
  - name: vip-192-0-2-51
    vip:
      address: "192.0.2.51"
  - name: Dummy
    agent: "ocf:heartbeat:Dummy"
    parameters:
      state: /run/dummy
  - name: postgresql-2
    service:
      unit: postgresql.service
  - name: ping
    agent: "ocf:pacemaker:ping"
    parameters:
      host_list: "192.0.2.1 192.0.2.2 192.0.2.3"
      multiplier: 1000
      dampen: "5s"
pacemaker_groups:
  - name: group-1
    members:
      - fs-srv-db
      - vip-192-0-2-50
      - postgresql
      - MailTo
  - name: group-2
    members:
      - vip-2001-db8-50
      - apache
      - app
  - name: group-3
    members:
      - vip-192-0-2-51
      - Dummy
      - postgresql-2
pacemaker_locations:
  - resource: group-1
    node: db1
    score: 50
  - resource: group-2
    node: db2
    score: 50
  - resource: group-3
    node: db2
    score: 50
  - resource: group-1
    rule:
      score_attribute: pingd
      expressions:
        - attribute: pingd
          operation: defined
  - resource: group-2
    rule:
      score_attribute: pingd
      expressions:
        - attribute: pingd
          operation: defined
  - resource: group-3
    rule:
      score_attribute: pingd
      expressions:
        - attribute: pingd
          operation: defined
pacemaker_clones:
  - name: ping-clone
    resource: ping
