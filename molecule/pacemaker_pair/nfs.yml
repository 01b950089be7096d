---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# A group with shared storage, an NFS export and a VIP. Containers cannot use the NFS of the kernel, so the server is NFS-Ganesha and the
# client is libnfs. A shared directory stands in for the disk. The Filesystem agent mounts it at the export.
- name: Install the NFS server
  hosts: pacemaker
  gather_facts: true
  gather_subset: [min]
  tasks:
    # The default configuration exports an example. Only the cluster may start the server.
    - name: Install NFS-Ganesha without starting it
      ansible.builtin.apt:
        name: [nfs-ganesha, nfs-ganesha-vfs]
        install_recommends: false
        policy_rc_d: 101

    - name: Disable the unit, because the cluster starts it
      ansible.builtin.systemd_service:
        name: nfs-ganesha.service
        enabled: false

    - name: Create the directory of the export
      ansible.builtin.file:
        path: /srv/export
        state: directory
        mode: "0755"

    # NFS 4 needs one port and no rpcbind. Clients reclaim their state in the grace period, here 5 s. From version 6 on, Ganesha makes a
    # system call that may fail in a container.
    - name: Configure the export
      ansible.builtin.copy:
        dest: /etc/ganesha/ganesha.conf
        content: |
          NFS_CORE_PARAM { Protocols = 4; Enable_NLM = false; Enable_RQUOTA = false; {{ scenario_ganesha_option }} }
          NFSv4 { Grace_Period = 5; Lease_Lifetime = 5; RecoveryBackend = fs; Minor_Versions = 0; }
          EXPORT {
            Export_Id = 1; Path = /srv/export; Pseudo = /export; Protocols = 4; Transports = TCP;
            Access_Type = RW; Squash = No_Root_Squash; SecType = sys;
            FSAL { Name = VFS; }
          }
        mode: "0644"
      vars:
        scenario_ganesha_option: "{{ 'allow_set_io_flusher_fail = true;' if ansible_facts['distribution_major_version'] is version('13', '>=') else '' }}"

- name: Install a userspace NFS client
  hosts: lab_clients
  gather_facts: false
  tasks:
    - name: Install libnfs
      ansible.builtin.apt:
        name: libnfs-utils
        install_recommends: false

- name: Add the NFS group to the cluster
  ansible.builtin.import_playbook: steadfast.ha.pacemaker
  vars:
    pacemaker_resources:
      - {name: share-disk, filesystem: {device: /srv/shared, directory: /srv/export, type: none, options: bind}}
      - name: share-nfs
        service: {unit: nfs-ganesha.service}
        operations: [{action: start, interval: 0s, timeout: 20s}]
      - {name: share-vip, vip: {address: "{{ lab_networks.service.vips[1] }}", prefix: "{{ lab_networks.service.prefix }}", device: eth0}}
    pacemaker_groups:
      - {name: share, members: [share-disk, share-nfs, share-vip]}

- name: Lose the node that exports
  ansible.builtin.import_playbook: steadfast.ha.drill
  vars:
    drill_confirm: true
    drill_report_dir: "{{ scenario_proof }}"
    drill_vip: "{{ lab_networks.service.vips[1] }}"
    # Each attempt writes a numbered file. All acknowledged files must exist afterwards.
    drill_probes:
      - name: export
        kind: command
        interval_ms: 250
        timeout_ms: 2000
        command: [nfs-cp, /etc/hostname, "nfs://{{ drill_vip }}/export/{run}-{number}?version=4"]
        read_command:
          - sh
          - -c
          - "nfs-ls 'nfs://{{ drill_vip }}/export?version=4' | grep -o '{run}-[0-9]*$' | sed 's/.*-//'"
    drill_series:
      # T = 2000 ms, 2400 ms until they agree, 500 ms for the power service, 1500 ms for the rest, and the grace period of 5 s; three times that
      - title: Power loss of the node that exports
        fault: power_off
        target: holder
        budgets: {export: {outage_ms: 34200, lost_writes: 0}}
      - title: Return of the node that exported
        fault: power_on
        target: last
        budgets: {export: {outage_ms: 2000, lost_writes: 0}}

- name: Remove the NFS group
  ansible.builtin.import_playbook: steadfast.ha.pacemaker
  vars:
    pacemaker_absent: [share, share-disk, share-nfs, share-vip]

- name: Check that the NFS group is gone
  hosts: pacemaker
  gather_facts: false
  tasks:
    - name: Fail if its server, mount or address is left
      ansible.builtin.command:
        argv: "{{ item.argv }}"
      loop:
        - {argv: [systemctl, is-active, nfs-ganesha.service], none: [inactive, failed]}
        - {argv: [findmnt, --noheadings, --output=TARGET, --mountpoint=/srv/export], none: [""]}
        - {argv: [ip, -oneline, address, show, to, "{{ lab_networks.service.vips[1] }}"], none: [""]}
      loop_control:
        label: "{{ item.argv | join(' ') }}"
      register: share_leftover
      changed_when: false
      failed_when: share_leftover.stdout not in item.none

- name: Record the state without the NFS group
  ansible.builtin.import_playbook: ../pacemaker/record_state.yml
  vars: {record_name: nfs_removed}
