---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

minor_changes:
  - redis_cluster role - redis.conf, the ACL file, the unit and the tmpfiles file come from templates that you can replace.
    The role checks the rendered text, and names host, file and line of an error.
  - redis_cluster role - has the tags ``install``, ``config`` and ``verify``. Program, user, unit name and directories are variables.
breaking_changes:
  - redis_cluster role - the playbooks ``redis_cluster_add_shard``, ``redis_cluster_remove_shard`` and ``redis_cluster_replace`` are gone.
    The playbook ``redis_cluster`` does what the inventory says. To move slots it needs ``redis_cluster_allow_data_move``.
  - redis_cluster role - variables have new names - ``redis_cluster_protected_mode``, ``_appendonly``, ``_allowed_repairs``, ``_state``,
    ``_failed_nodes``, ``_tls_enabled``, ``_enabled``, ``_require_full_coverage``, ``_cluster_network_enabled``, and ``enabled`` of a user.
    ``ha_no_log`` replaces ``redis_cluster_no_log``.
  - redis_cluster_info - returns the cluster below the key ``cluster``. The option ``minds_majority`` is ``check_majority``.
  - redis_cluster module - the option ``allow`` is ``allowed_repairs``, and slots move only with ``allow_data_move``.
