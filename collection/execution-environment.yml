---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Execution environment with steadfast.ha inside. Build the artefact first, then in the checkout:
#   make build && ansible-builder build --file collection/execution-environment.yml --context build/context
version: 3

# The default image of ansible-builder has a Python that is too old.
images:
  base_image:
    name: almalinux:10

dependencies:
  ansible_core:
    package_pip: ansible-core~=2.19.0
  ansible_runner:
    package_pip: ansible-runner
  galaxy: requirements.yml
  system: ../bindep.txt

additional_build_files:
  - src: ../build/steadfast-ha-*.tar.gz
    dest: artefact

additional_build_steps:
  append_galaxy:
    - COPY _build/artefact /tmp/artefact
    - RUN ansible-galaxy collection install --offline /tmp/artefact/steadfast-ha-*.tar.gz -p /usr/share/ansible/collections
  append_final:
    - COPY --from=galaxy /usr/share/ansible/collections/ansible_collections/steadfast /usr/share/ansible/collections/ansible_collections/steadfast
