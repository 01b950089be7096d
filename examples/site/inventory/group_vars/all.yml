---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

ansible_user: admin
ansible_become: true
node_manage_firewall: true
