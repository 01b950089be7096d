---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Stop if tomcat_allow_data_loss was not given for this run
  steadfast.ha.cluster_stop:
    msg: >-
      No Tomcat was stopped. tomcat_allow_data_loss counts only on the command line, because in a file it would also allow
      the losses of later runs. Remove it from the inventory or the play.
      To accept the loss that this plan shows, run once with -e tomcat_allow_data_loss=true.
  vars:
    # A variable of a task hides those of the inventory and the play, but not an extra variable.
    tomcat_allow_data_loss: false
  when: not tomcat_allow_data_loss | bool
