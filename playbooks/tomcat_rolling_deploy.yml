---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The playbook tomcat, with another archive for one of tomcat_applications:
#
#   ansible-playbook steadfast.ha.tomcat_rolling_deploy -e app=shop -e war=/builds/shop-2.war
#
# Change the inventory too: the next run of the playbook tomcat deploys the archive of the inventory.
- name: Rolling deploy
  ansible.builtin.import_playbook: tomcat.yml
  vars:
    tomcat_application_files: "{{ {app: war} if app is defined and war is defined else undef(hint='Name the archive to deploy: -e app=NAME -e war=FILE') }}"
