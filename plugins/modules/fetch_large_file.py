#!/usr/bin/python
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Documentation of the action plugin fetch_large_file."""

from __future__ import annotations

DOCUMENTATION = r"""
module: fetch_large_file
short_description: Fetch a temporary file without holding it in memory
version_added: 2.0.0
description:
  - Internal. The file then belongs to the user that Ansible logs in as. The caller removes it.
author: the steadfast.ha authors (@steadfast-ha)
options:
  src: {description: The file on the node. Only root may be able to replace it., type: str, required: true}
  dest: {description: The file on the controller. It gets the mode 0600., type: str, required: true}
"""

EXAMPLES = r"""
- name: Fetch a snapshot
  steadfast.ha.fetch_large_file:
    src: /var/tmp/steadfast-redis-1.rdb
    dest: /srv/backup/db1-7000.rdb
"""
