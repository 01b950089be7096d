---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

breaking_changes:
  - >-
    all roles - a value that YAML or an INI inventory has changed is refused, such as the password ``0123``, the version ``8.10`` or ``051`` as a
    router id. So is ``yes`` or ``true`` as a password or in an environment, and, before ansible-core 2.19, each password that is a number without
    quotes. Run ``--check`` once. A running cluster has the changed value. To keep it, write that value in quotes: ``'83'`` for ``0123``, and
    ``'True'`` for ``true``. ``ansible HOST -m debug -a var=NAME`` shows it. See ``docs/systems/variables.md``.
  - >-
    all roles - a value is refused if it has a character that its configuration file cannot hold. Examples are a blank or ``%`` in a directory of a
    service, ``{`` in ``corosync.conf``, ``${`` in a password of Tomcat, or ``{#`` without ``!unsafe``.
    The message names the variable and the character. Choose another value.
  - >-
    tomcat - the shell of ``catalina.sh`` no longer acts on ``tomcat_java_options``, and on ``JAVA_OPTS`` in ``tomcat_environment``. Quotes,
    ``$CATALINA_BASE`` and the variables of ``tomcat_environment`` work as before. Set other variables in ``tomcat_environment``, and replace
    ``$(command)`` by a fact of Ansible or a linked ``bin/setenv.sh``. If a quote is in the middle of an option, put the whole option into quotes.
    If the shell has changed an option of an instance until now, that instance restarts.
  - >-
    keepalived - in the list ``keepalived_scripts[].check``, an entry with a blank is refused, because keepalived would split it. The first entry may have
    blanks, and so may an option with its value. Write an entry for each argument, or put single quotes into the entry.
  - >-
    elasticsearch - ``${NAME}`` in ``elasticsearch_config`` is refused if the unit does not set that variable. If a drop-in of your own sets it, move
    the line to ``elasticsearch_unit_extra``.

bugfixes:
  - tomcat - ``-Dpw=Tr0ub$dor`` in ``tomcat_java_options`` reached Java as ``-Dpw=Tr0ub``, and a URL with ``&`` broke the start.
  - pacemaker - values of ``pacemaker_environment`` and ``pacemaker_sbd_options`` are quoted where they need it.
  - redis_cluster - blanks and quotes in ``tls-key-file-pass``, and in other directives of ``redis_cluster_config`` that take one text, reach the server.
  - all roles - the error for a password with ``{{`` could show a part of it.
