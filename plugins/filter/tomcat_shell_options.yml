---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

DOCUMENTATION:
  name: tomcat_shell_options
  short_description: Escape options of Java for catalina.sh
  version_added: 4.0.0
  author: the steadfast.ha authors (@steadfast-ha)
  description:
    - For C(CATALINA_OPTS) and C(JAVA_OPTS), which C(catalina.sh) passes through a shell. Blanks and quotes keep their meaning.
  options:
    _input:
      description: The options.
      type: str
      required: true
    environment:
      description: The variables that the shell may replace, beside the directories of Tomcat.
      type: list
      elements: str
      default: []

EXAMPLES: |
  result: "{{ '-Dpw=a$b' | steadfast.ha.tomcat_shell_options }}"

RETURN:
  _value:
    description: The options, with a backslash before each character that the shell would act on.
    type: str
