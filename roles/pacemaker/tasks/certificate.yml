---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Each node makes its own key, so no secret leaves it.
- name: Create a private key and a certificate request for corosync-qdevice
  ansible.builtin.shell:
    chdir: "{{ __pacemaker_layout.config_dir }}"
    cmd: |
      set -e
      mkdir -p qdevice/net && cd qdevice/net
      base64 -d > qnetd.crt
      [ ! -e nssdb ] || mv nssdb "nssdb.$(date +%Y%m%dT%H%M%S)"
      corosync-qdevice-net-certutil -i -c qnetd.crt >&2
      corosync-qdevice-net-certutil -r -n {{ __pacemaker_params.cluster_name | quote }} >&2
      base64 nssdb/qdevice-net-node.crq
    stdin: "{{ __pacemaker_params.qnetd_ca }}"
  register: __pacemaker_certificate_request
  changed_when: true

# On EL, the user of qnetd owns the directory, and could lead root to any file.
- name: Sign the certificate request on qnetd
  ansible.builtin.shell:
    cmd: |
      setsid --wait runuser -u "$(stat -Lc %U {{ __pacemaker_params.qnetd_database_dir | normpath | dirname | quote }})" -- sh -ec '
        cd "$0"
        rm -f node.crq
        base64 -d > node.crq
        corosync-qnetd-certutil -s -c node.crq -n "$1" >&2
        base64 "cluster-$1.crt"
      ' {{ __pacemaker_params.qnetd_database_dir | quote }} {{ __pacemaker_params.cluster_name | quote }}
    stdin: "{{ __pacemaker_certificate_request.stdout }}"
  delegate_to: "{{ __pacemaker_params.qdevice.qnetd }}"
  throttle: 1
  register: __pacemaker_certificate
  changed_when: true

- name: Install the signed certificate for corosync-qdevice
  ansible.builtin.shell:
    chdir: "{{ __pacemaker_layout.config_dir }}/qdevice/net/nssdb"
    cmd: umask 077 && base64 -d > node.crt && corosync-qdevice-net-certutil -M -c node.crt
    stdin: "{{ __pacemaker_certificate.stdout }}"
  changed_when: true
