---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

document: modulemd
version: 2
data:
  name: redis
  stream: "7"
  version: 1
  context: standin
  arch: x86_64
  summary: Redis
  description: Redis
  license: {module: [MIT]}
  profiles: {common: {rpms: [redis]}}
