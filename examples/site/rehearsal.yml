---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# For a rehearsal: what the inventory does not say. See docs/rehearse.md of steadfast.ha.
variables:
  # A stand-in, so that a rehearsal needs no Vault. Redis demands 16 characters.
  vault_cache_password: stand-in-for-the-cache
