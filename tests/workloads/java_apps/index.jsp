<%--
SPDX-FileCopyrightText: 2026 the steadfast.ha authors
SPDX-License-Identifier: GPL-3.0-or-later
--%>
<%@ page import="java.nio.file.*, java.util.*" %>
<%
session.setAttribute("cart", "one book");
if (request.getParameter("unserializable") != null) {
    session.setAttribute("list", new ArrayList<>(Arrays.asList(new Object())));
}
if (request.getParameter("save") != null) {
    Files.write(Paths.get(request.getParameter("save")), Arrays.asList("saved"));
}
if (request.getParameter("leak") != null) {
    List<byte[]> blocks = new ArrayList<>();
    application.setAttribute("leak", blocks);
    while (blocks.add(new byte[1 << 20])) {}
}
out.print("Hello " + request.getRemoteUser() + " " + session.getId());
if (request.getParameter("logout") != null) {
    session.invalidate();
}
%>
