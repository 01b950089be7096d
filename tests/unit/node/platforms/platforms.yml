---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# recorded.json: the state that was read in the virtual machine of molecule/node (Debian 12).
# facts.json: family, SELinux, host name and first interface of real machines, as FacterDB 4.5.0 (Vox Pupuli, Apache-2.0, Debian's package
#   facterdb) has recorded them. To take them again: collection/tools/node_platforms.py PATH/facts/5.6
# Facts name no services and no files. `assumed` has those of a default installation, written by hand. All else is as in recorded.json.
# `make docs` renders the .txt files; read their diff.
platforms:
  Debian 12: {}
  Debian 13:
    facts: debian-13-x86_64
    assumed: {active: [networking.service, systemd-timesyncd.service], programs: [nft]}
  Ubuntu 24.04:
    facts: ubuntu-24.04-x86_64
    assumed:
      active: [systemd-networkd.service, systemd-timesyncd.service, multipathd.service, apt-daily-upgrade.timer]
      programs: [nft, iscsiadm, multipath]
      files:
        /etc/hosts: "127.0.0.1 localhost\n127.0.1.1 a\n"
        /etc/multipath.conf: "defaults {\n    user_friendly_names yes\n}\n"
  EL 9:
    facts: almalinux-9-x86_64
    selinux_aliases: {/run: /var/run}
    assumed: &el
      active: [NetworkManager.service, chronyd.service]
      enabled: [NetworkManager.service, chronyd.service]
      programs: [nft, chronyc]
      files:
        /etc/hosts: "127.0.0.1 localhost localhost.localdomain\n"
        /etc/chrony.conf: "pool pool.example.org iburst\nsourcedir /run/chrony-dhcp\nmakestep 1.0 3\n"
  EL 10:
    facts: rocky-10-x86_64
    assumed: *el

variables:
  manage_hostname: true
  packages: [nginx]
  services: {nginx: started}
  cluster_address: 10.0.0.1/24
  cluster_interfaces: [eth1, eth2]
  time_servers: [ntp.example.com]
  iscsi_targets: [{name: "iqn.2026-01.com.example:san", portals: [192.0.2.10]}]
  iscsi_initiator: iqn.2026-01.com.example:a
  shared_disks: [{name: data, wwid: 36001405abc}]
  manage_multipath: true
  sysctl: {vm.max_map_count: 262144}
  promote_secondaries: true
  watchdog_module: softdog
  selinux_booleans: {httpd_can_network_connect: true}
  selinux_ports: {redis_port_t: [7000]}
  selinux_contexts: {/srv/redis: redis_var_lib_t, /run/steadfast-redis: redis_var_run_t}
  stagger_updates: true

# `shows`: words of a rendered plan. `prerequisites`, `guest`, `tutorials`: the test in molecule/*/tests/test_NAME.py that runs it.
run_on: {prerequisites: [Debian 12, Debian 13], guest: [Debian 12], tutorials: [Debian 12, Debian 13]}
rows:
  the tutorials, each in one play: {tutorials: &play test_one_play_sets_it_up}
  packages and services: {shows: === services, tutorials: *play}
  host name and hosts file: {shows: === hosts, prerequisites: test_members_know_and_admit_each_other}
  "address and rollback: networkd": {shows: by networkd, prerequisites: &cut test_a_wrong_address_that_cuts_ssh_is_rolled_back_by_the_timer}
  "address and rollback: ifupdown": {shows: by ifupdown, prerequisites: *cut}
  "address and rollback: NetworkManager": {shows: by NetworkManager, prerequisites: *cut}
  "bond: networkd": {shows: Kind=bond, guest: test_an_active_backup_bond_survives_its_active_cable}
  "bond: ifupdown": {shows: type bond, guest: test_a_broadcast_bond_loses_no_probe}
  "bond: NetworkManager": {shows: type=bond, guest: test_a_broadcast_bond_loses_no_probe}
  802.3ad, take-over of a DHCP interface: {}
  chrony sets the clock: {shows: === time, guest: test_chrony_replaces_timesyncd_sets_the_clock_and_leaves_again}
  chrony's source and offset: {shows: === time, prerequisites: test_verify_shows_source_and_offset_and_an_hour_for_each}
  kernel settings: {shows: === sysctl, prerequisites: test_verify_finds_a_cable_and_a_setting}
  iSCSI, multipath, names: {shows: === disks, guest: &all test_disks_watchdog_selinux_and_updates_are_set_up}
  Fibre Channel, SCSI reservations, CHAP: {}
  watchdog driver: {shows: === watchdog, guest: *all}
  SELinux booleans and labels: {shows: === selinux, guest: *all}
  timer of automatic updates: {shows: === updates, guest: *all}
