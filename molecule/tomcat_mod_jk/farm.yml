---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The farm deployer copies an archive from one worker to all. It moves the Cluster element into the Host. Sessions must still be replicated.

- name: Enable the farm deployer
  ansible.builtin.import_playbook: steadfast.ha.tomcat
  vars:
    # at each background run of Tomcat, every ten seconds
    tomcat_farm: {watchEnabled: "{{ inventory_hostname == 'app1' }}", processDeployFrequency: 1}

- name: Verify the cluster
  ansible.builtin.import_playbook: steadfast.ha.tomcat_verify

- name: Deploy an application on one worker
  hosts: app1
  gather_facts: false
  tasks:
    - name: Copy the archive into the watched directory
      ansible.builtin.copy:
        src: "{{ demo_dir }}/demo-2.war"
        dest: /var/lib/steadfast-tomcat/instances/main/watch/farm.war
        owner: root
        group: tomcat
        mode: "0640"

- name: Wait until all workers have the application
  hosts: tomcat
  gather_facts: false
  tasks:
    - name: Request the page
      ansible.builtin.uri:
        url: http://127.0.0.1:8080/farm/count
        return_content: true
        status_code: [200, 404]
      register: scenario_farm
      until: "'version 2' in scenario_farm.content | default('')"
      retries: 60
      delay: 1

- name: Undeploy the application on one worker
  hosts: app1
  gather_facts: false
  tasks:
    - name: Remove the archive
      ansible.builtin.file:
        path: /var/lib/steadfast-tomcat/instances/main/watch/farm.war
        state: absent

- name: Wait until no worker has the application
  hosts: tomcat
  gather_facts: false
  tasks:
    - name: Request the page
      ansible.builtin.uri:
        url: http://127.0.0.1:8080/farm/count
        status_code: [200, 404]
      register: scenario_farm
      until: scenario_farm.status == 404
      retries: 60
      delay: 1

- name: Restore the settings of the workers
  ansible.builtin.import_playbook: steadfast.ha.tomcat
