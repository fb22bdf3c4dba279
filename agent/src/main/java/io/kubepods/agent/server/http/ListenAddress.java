package io.kubepods.agent.server.http;

import io.netty.util.NetUtil;
import java.net.InetSocketAddress;

/**
 * The address to listen on, in node_exporter's forms: {@code :10990}, {@code 127.0.0.1:10990}, {@code [::1]:10990},
 * {@code localhost:0}. {@code *:10990} is the same as {@code :10990}.
 *
 * @param host a name or an address, without brackets; empty for every address of the host
 * @param port 0 for any free port
 */
public record ListenAddress(String host, int port) {

    private static final String FORMS = "write host:port, as in \":10990\", \"127.0.0.1:10990\" or \"[::1]:10990\"";

    public ListenAddress {
        if (port < 0 || port > 65_535) {
            throw new IllegalArgumentException("The port to listen on must be from 0 to 65535, not " + port + ".");
        }
    }

    /** Parses one of the forms above. Throws an {@link IllegalArgumentException} with a message for the user. */
    public static ListenAddress parse(String text) {
        int colon = text.lastIndexOf(':');
        String port = text.substring(colon + 1);
        // At most nine digits, so that parseInt cannot overflow and the record's own check names the range.
        if (colon < 0 || !port.matches("[0-9]{1,9}")) {
            throw invalid(text, FORMS);
        }
        return new ListenAddress(parseHost(text, text.substring(0, colon)), Integer.parseInt(port));
    }

    /** Returns the host without brackets; "" for all addresses. {@code text} is the whole address, for errors. */
    private static String parseHost(String text, String host) {
        if (host.startsWith("[") && host.endsWith("]")) {
            String address = host.substring(1, host.length() - 1);
            if (!NetUtil.isValidIpV6Address(address)) {
                throw invalid(text, "there is no IPv6 address between the brackets");
            }
            return address;
        }
        if (NetUtil.isValidIpV6Address(host)) {
            throw invalid(text, "an IPv6 address needs brackets, as in \"[::1]:10990\"");
        }
        if (host.equals("*")) {
            return "";
        }
        if (!host.matches("[A-Za-z0-9._-]*")) {
            throw invalid(text, FORMS);
        }
        return host;
    }

    private static IllegalArgumentException invalid(String text, String reason) {
        return new IllegalArgumentException("\"" + text + "\" is not an address to listen on: " + reason + ".");
    }

    /** Looks the host up; the result is unresolved if there is no such host. */
    InetSocketAddress resolve() {
        return host.isEmpty() ? new InetSocketAddress(port) : new InetSocketAddress(host, port);
    }

    /** The form that {@link #parse} reads. */
    @Override
    public String toString() {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
