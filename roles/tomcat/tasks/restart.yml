---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The host of the Tomcat and the balancers go through this file together. After a failure, the rolling change stops the run with the reason.
- name: Start Tomcat with its new files, and wait until it is healthy
  steadfast.ha.tomcat_step:
    step: restart
    config: "{{ __tomcat_config.tomcat }}"
    restart: "{{ __cluster_steps.restart.instances }}"
    timeout: "{{ __cluster_steps.restart.timeout }}"
  register: __cluster_turn_result
  when: "'restart' in __cluster_steps"

# A Tomcat that has failed is stopped, unless no other one could serve. The balancers then pass it over.
- name: Activate the restarted Tomcat at the balancers
  steadfast.ha.tomcat_step:
    step: load_apache
    config: "{{ __tomcat_config.balancer }}"
    files_index: "{{ __cluster_steps.activate.index_on_failure if __tomcat_restart_failure else __cluster_steps.activate.index_on_success }}"
  when: "'activate' in __cluster_steps"
