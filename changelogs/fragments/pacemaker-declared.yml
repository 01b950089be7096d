---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

minor_changes:
  - pacemaker - a value of ``pacemaker_default_properties`` or ``pacemaker_default_resource_defaults`` that the role has
    set follows when the variable is another,
    as ``transition-delay`` is with other timers or another number of nodes; a value that somebody chose stays.
  - pacemaker - messages name variables as they are written, such as ``pacemaker_web_servers[web].start_timeout``.
  - pacemaker - constraints may name tags, and ``pacemaker_acl_users`` and ``pacemaker_acl_groups`` may name roles that the cluster has and nobody declares.
  - pacemaker - the entry point ``verify`` complains of fencing that is switched off without the words for it, of clones that do not run on every node that they
    may run on, of promotable clones without a promoted instance, and of members of groups that run on two nodes.
  - pacemaker_info - ``clones`` tells where clones run, and ``wants_fencing`` makes fencing that is off a problem.
  - pacemaker_info - ``not_expressible`` names everything that a declaration of the export would change, such as options of operations and unknown
    properties.
  - pacemaker_node - diff mode.
bugfixes:
  - pacemaker - a secret of a declared resource stays in every scope unless ``pacemaker_secrets`` names another or null. Declaring an export without its
    secrets took the passwords of fence devices away.
  - pacemaker - scope ``additive`` leaves undeclared constraints and tags alone whatever they refer to; it took away those that named tags, nodes or templates.
  - pacemaker - users and groups of ACLs no longer keep a role that ``pacemaker_absent`` takes away.
  - pacemaker - an interrupted run is not ended while a member of a group runs on two nodes.
