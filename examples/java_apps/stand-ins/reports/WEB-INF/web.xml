<!--
SPDX-FileCopyrightText: 2026 the steadfast.ha authors
SPDX-License-Identifier: GPL-3.0-or-later
-->
<web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" version="6.0">
  <distributable/>
  <security-constraint>
    <web-resource-collection><url-pattern>/*</url-pattern></web-resource-collection>
    <auth-constraint><role-name>staff</role-name></auth-constraint>
  </security-constraint>
  <security-role><role-name>staff</role-name></security-role>
  <login-config><auth-method>BASIC</auth-method></login-config>
  <session-config><cookie-config><name>REPORTS</name></cookie-config></session-config>
</web-app>
