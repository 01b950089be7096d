<!--
SPDX-FileCopyrightText: 2026 the steadfast.ha authors
SPDX-License-Identifier: GPL-3.0-or-later
-->
<web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" version="6.0">
  <!-- Like hawtio, it is not distributable. -->
</web-app>
