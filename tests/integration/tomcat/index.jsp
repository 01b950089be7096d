<%-- SPDX-FileCopyrightText: 2026 the steadfast.ha authors --%>
<%-- SPDX-License-Identifier: GPL-3.0-or-later --%>
<%-- Each write has its own attribute, so that a later write cannot hide the loss of an earlier one. --%>
<%@ page trimDirectiveWhitespaces="true" import="java.nio.file.*, java.util.*, javax.websocket.*, javax.websocket.server.*" %>
<%!
public static class Socket extends Endpoint {
    public void onOpen(Session connection, EndpointConfig config) {}
}

public void jspInit() {
    try {
        ServerContainer sockets = (ServerContainer) getServletContext().getAttribute(ServerContainer.class.getName());
        sockets.addEndpoint(ServerEndpointConfig.Builder.create(Socket.class, "/socket/echo").build());
    } catch (DeploymentException error) {
        throw new IllegalStateException(error);
    }
}
%>
<%
// As Tomcat does before it shows a login form.
request.getInputStream().read();
if (request.getParameter("write") != null) {
    session.setAttribute(request.getParameter("write"), true);
}
if (request.getParameter("unserializable") != null) {
    session.setAttribute("list", new ArrayList<>(Arrays.asList(new Object())));
}
// A Tomcat whose jdk.serialFilter refuses this class is like a version of the application that has changed it.
if (request.getParameter("bits") != null) {
    session.setAttribute("bits", new BitSet());
}
if (request.getParameter("leak") != null) {
    List<byte[]> blocks = new ArrayList<>();
    application.setAttribute("leak", blocks);
    while (blocks.add(new byte[1 << 20])) {}
}
// Jasper answers an error with 500. From a plain servlet it gets through to Tomcat, as it does from this place.
if (request.getParameter("huge") != null) {
    throw new ServletException() {
        public Throwable getRootCause() {
            return new Error("" + new byte[1 << 30]);
        }
    };
}
if (request.getParameter("logout") != null) {
    session.invalidate();
    return;
}
// A slow page: it notes its start in this file, and ends when the file is removed.
if (request.getParameter("hold") != null) {
    Path file = Paths.get(request.getParameter("hold"));
    Files.write(file, Arrays.asList("started"), StandardOpenOption.APPEND);
    for (int waited = 0; waited < 3000 && Files.exists(file); waited++) {
        Thread.sleep(100);
    }
}
String attribute = request.getParameter("attribute");
out.print(attribute != null ? request.getAttribute(attribute) : String.join(" ", Collections.list(session.getAttributeNames())));
%>
