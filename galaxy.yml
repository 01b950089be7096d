---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

namespace: steadfast
name: ha
version: 4.0.0
readme: README.md
authors:
  - the steadfast.ha authors
description: >-
  Builds high-availability clusters and proves with drills that they fail over: heartbeat, keepalived,
  corosync/Pacemaker, Redis Cluster, Elasticsearch, and Tomcat behind Apache mod_jk
license:
  - GPL-3.0-or-later
tags:
  - linux
  - infrastructure
  - networking
  - ha
  - cluster
  - failover
  - heartbeat
  - vip
  - keepalived
  - pacemaker
  - corosync
  - redis
  - valkey
  - elasticsearch
  - tomcat
  - apache
dependencies: {}
# A placeholder: the collection has no public address yet. Galaxy requires this key. Replace it before you publish.
repository: https://example.org/steadfast.ha

# What a user of the installed collection has no use for. collection/tools/artefact.py checks the result against a
# list of what may be in it, so that a new top-level folder is a decision and not an accident.
build_ignore:
  # hidden: tooling, caches, version control
  - .*
  - examples/site/.github
  # tooling of this checkout
  - Makefile
  - conftest.py
  - ansible.cfg
  - pyproject.toml
  - collection
  # made by builds and tests
  - build
  - "*.tar.gz"
  - "*.py[co]"
  - "*.retry"
  - "__pycache__"
  - "*/__pycache__"
  - changelogs/.plugin-cache.yaml
  # tests and their scenarios: they need the checkout around them
  - molecule
  # everything under tests/ except tests/sanity and tests/config.yml; patterns cannot say "except"
  - tests/[!sc]*
  - tests/security
  - tests/simulation
  - tests/site
  - tests/soak
  - tests/cloud
  - tests/conftest.py
