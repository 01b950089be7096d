---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# What the machines of a user have beside the cluster. No run may change any of it: see OF_OTHERS in ../steadfast_changes.py.
- name: Put the nodes to other use
  hosts: all:!lab_clients
  gather_facts: false
  tasks:
    - name: Add another account
      ansible.builtin.user:
        name: colleague

    - name: Install another service
      ansible.builtin.apt:
        name: rsync
        install_recommends: false

    - name: Write the files of the account, the service, a file system and a firewall
      ansible.builtin.copy:
        dest: "{{ item.key }}"
        content: "{{ item.value }}"
        mode: "0644"
      loop: "{{ contents | dict2items }}"
      loop_control:
        label: "{{ item.key }}"
      vars:
        contents:
          /etc/fstab: |
            tmpfs /srv/colleague tmpfs size=1m,mode=0755 0 0
          # Those in memory come back at each boot.
          /etc/tmpfiles.d/colleague.conf: |
            f /srv/colleague/photo 0644 colleague colleague - A photo
            f /tmp/colleague-draft 0600 colleague colleague - A draft
          /etc/systemd/system/colleague.service: |
            [Service]
            User=colleague
            ExecStart=python3 -c "import signal; signal.pause()"
            [Install]
            WantedBy=multi-user.target
          /etc/rsyncd.conf: |
            [photos]
            path = /srv/colleague
          /etc/nftables.conf: |
            flush ruleset
            table inet colleague {
              chain input {
                type filter hook input priority filter;
                ip saddr 203.0.113.66 drop
              }
            }

    - name: Add lines to the hosts file
      ansible.builtin.blockinfile:
        path: /etc/hosts
        marker: "# {mark} of the colleague's hosts"
        block: |
          203.0.113.20   printer.example.org printer   # second floor
          2001:db8::20 backup

    - name: Mount the file system, create the files, use sudo for the first time, and start the services
      ansible.builtin.shell: |
        set -e
        mount --mkdir /srv/colleague
        systemd-tmpfiles --create colleague.conf
        runuser -u colleague -- sh -c 'echo Notes >/home/colleague/notes'
        runuser -u admin -- sudo true
        systemctl enable --now colleague rsync nftables
      changed_when: true

    - name: Wait until the service answers
      ansible.builtin.wait_for:
        port: 873
        timeout: 60

    # dpkg knows the files of a package, but not the accounts, links and files that its scripts make.
    - name: Let apt record what packages bring
      ansible.builtin.copy:
        dest: /etc/apt/apt.conf.d/99lab-snapshots
        content: |
          DPkg::Pre-Invoke { "{{ command }}"; };
          DPkg::Post-Invoke { "{{ command }}"; };
        mode: "0644"
      vars:
        command: test ! -d {{ snapshot_dir }} || python3 -I {{ lab_scripts }}/read_machine.py >>{{ snapshot_dir }}/lines
