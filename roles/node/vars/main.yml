---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# From the other files of this directory. See docs/distributions.md.
__node_distribution: "{{ ansible_facts | steadfast.ha.distribution_vars('node') }}"
