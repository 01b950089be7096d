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
  <security-constraint>
    <web-resource-collection><url-pattern>/welcome.jsp</url-pattern></web-resource-collection>
  </security-constraint>
  <login-config>
    <auth-method>FORM</auth-method>
    <form-login-config><form-login-page>/login.html</form-login-page><form-error-page>/login.html</form-error-page></form-login-config>
  </login-config>
</web-app>
