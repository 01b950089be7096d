---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# For pairs that site.yml has built. With serial, the cluster roles pass as long as they have nothing to change.
- name: Deploy the web servers, one at a time
  hosts: lb
  serial: 1
  roles: [web, steadfast.ha.keepalived]
