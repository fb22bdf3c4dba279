package io.kubepods.agent.kubernetes.kube;

import io.netty.handler.ipfilter.IpFilterRuleType;
import io.netty.handler.ipfilter.IpSubnetFilterRule;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Finds the proxy for a server. */
public final class ProxySetting {
    private static final Map<String, Integer> PORTS = Map.of("http", 80, "https", 443, "socks5", 1080, "socks5h", 1080);

    private ProxySetting() {}

    /** Like {@link #find}, but only for a proxy that the JDK's HTTP client can use by itself. */
    public static @Nullable InetSocketAddress of(String url, UnaryOperator<String> environment) throws IOException {
        URI proxy = find(url, environment);
        if (proxy != null && !isPlain(proxy)) {
            throw new IOException(
                    "The proxy in HTTPS_PROXY or HTTP_PROXY is not supported here: it must be an address such as"
                            + " http://proxy:3128, without a password.");
        }
        return proxy == null ? null : address(proxy);
    }

    /**
     * Reads HTTPS_PROXY, HTTP_PROXY and NO_PROXY by the rules of Go's programs (golang.org/x/net/http/httpproxy). Returns null for a direct
     * connection.
     */
    static @Nullable URI find(String url, UnaryOperator<String> environment) throws IOException {
        boolean isTls = url.startsWith("https:");
        String name = isTls ? "HTTPS_PROXY" : "HTTP_PROXY";
        String proxy = upperOrLowerCaseVariable(name, environment);
        if (proxy.isEmpty()) {
            return null;
        }
        URI server = URI.create(url);
        String host = server.getHost().replaceAll("[\\[\\]]", "").toLowerCase(Locale.ROOT);
        return isDirect(host, port(server), upperOrLowerCaseVariable("NO_PROXY", environment))
                ? null
                : parse("the environment variable " + name, proxy);
    }

    private static String upperOrLowerCaseVariable(String name, UnaryOperator<String> environment) {
        String value = environment.apply(name);
        return (value.isEmpty() ? environment.apply(name.toLowerCase(Locale.ROOT)) : value).strip();
    }

    private static boolean isDirect(String host, int port, String noProxy) {
        InetAddress ip = NetUtil.createInetAddressFromIpAddressString(host);
        return host.equals("localhost")
                || (ip != null && ip.isLoopbackAddress())
                || Arrays.stream(noProxy.toLowerCase(Locale.ROOT).split(",", -1))
                        .anyMatch(entry -> matchesNoProxyEntry(entry.strip(), host, port, ip));
    }

    /** Returns true if an entry of NO_PROXY covers the server: *, a subnet, an IP address, or a domain. */
    private static boolean matchesNoProxyEntry(String entry, String host, int port, @Nullable InetAddress ip) {
        if (entry.isEmpty() || entry.equals("*")) {
            return !entry.isEmpty();
        }
        if (entry.indexOf('/') >= 0) {
            return ip != null && isInSubnet(entry, new InetSocketAddress(ip, port));
        }
        String name = entry;
        if (entry.endsWith(":" + port) && NetUtil.createInetAddressFromIpAddressString(entry) == null) {
            name = entry.substring(0, entry.lastIndexOf(':')).replaceAll("[\\[\\]]", "");
        }
        if (ip != null) {
            return ip.equals(NetUtil.createInetAddressFromIpAddressString(name));
        }
        String domain = name.startsWith("*.") ? name.substring(1) : name;
        return host.equals(domain) || host.endsWith(domain.startsWith(".") ? domain : "." + domain);
    }

    private static boolean isInSubnet(String subnet, InetSocketAddress address) {
        try {
            return new IpSubnetFilterRule(subnet, IpFilterRuleType.REJECT).matches(address);
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    /** Parses a proxy's address, with http:// by default. {@code setting} says where it is configured, for messages. */
    static URI parse(String setting, String proxy) throws IOException {
        URI uri;
        try {
            String[] parts = (proxy.contains("://") ? proxy : "http://" + proxy).split("://", 2);
            // Go accepts @ in a password.
            uri = URI.create(parts[0].toLowerCase(Locale.ROOT) + "://" + parts[1].replaceAll("@(?=.*@)", "%40"));
        } catch (IllegalArgumentException e) {
            throw new IOException("The proxy in " + setting + " is not a valid address.", e);
        }
        if (uri.getHost() == null || !PORTS.containsKey(uri.getScheme())) {
            throw new IOException(
                    "The proxy in " + setting + " must be an address that begins with http://, https:// or socks5://.");
        }
        return uri;
    }

    /** True for an HTTP proxy without TLS and without a password. */
    static boolean isPlain(URI proxy) {
        return proxy.getScheme().equals("http") && proxy.getUserInfo() == null;
    }

    static InetSocketAddress address(URI proxy) {
        return InetSocketAddress.createUnresolved(proxy.getHost(), port(proxy));
    }

    static int port(URI address) {
        return address.getPort() >= 0 ? address.getPort() : Objects.requireNonNull(PORTS.get(address.getScheme()));
    }
}
