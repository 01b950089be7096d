---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# No upper bound on purpose: one would lock users out of every later ansible-core until the next release of ours.
requires_ansible: ">=2.16.0"

plugin_routing:
  # The arguments of these modules may contain secrets.
  modules:
    cluster_check: {action_plugin: steadfast.ha.hide_arguments}
    drill_fault: {action_plugin: steadfast.ha.hide_arguments}
    drill_probe: {action_plugin: steadfast.ha.hide_arguments}
    elasticsearch_step: {action_plugin: steadfast.ha.hide_arguments}
    heartbeat_step: {action_plugin: steadfast.ha.hide_arguments}
    node_apply: {action_plugin: steadfast.ha.hide_arguments}
    node_files: {action_plugin: steadfast.ha.hide_arguments}
    pacemaker_step: {action_plugin: steadfast.ha.hide_arguments}
    redis_cluster_step: {action_plugin: steadfast.ha.hide_arguments}
    tomcat_step: {action_plugin: steadfast.ha.hide_arguments}

action_groups:
  elasticsearch:
    - elasticsearch_info
    - elasticsearch_node
    - elasticsearch_snapshot
  redis_cluster: [redis_cluster, redis_cluster_info, redis_restore]
