---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The containers use the kernel of your machine. Load its modules first: modprobe --all ip_vs ip_vs_rr
networks:
  - subnet: 198.51.100.0/24
    gateway: 198.51.100.254             # the first address is a VIP
    addresses: {lb1: 198.51.100.11, lb2: 198.51.100.12, web3: 198.51.100.21, web4: 198.51.100.22}
prepare: prepare.yml
