---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# One of the pages has to begin a session. The drill keeps it.
tomcat_applications:
  - {name: shop, file: /builds/shop-1.war, pages: [/, /cart]}
