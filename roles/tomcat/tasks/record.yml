---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Drills read this file for their health checks. The next run finds in it which Tomcats have left.
- name: Save the expected instances and pages for later health checks
  steadfast.ha.node_files:
    files:
      - {path: "{{ __tomcat_config.record_file | dirname }}", state: directory}
      - {path: "{{ __tomcat_config.record_file }}", content: "{{ __tomcat_config.record_text | b64encode }}", is_base64: true, mode: "0600"}
  diff: false
