package io.kubepods.agent.kubernetes.kube;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProxySettingTest {
    private static String proxy(String server, Map<String, String> environment) throws IOException {
        return String.valueOf(ProxySetting.of(server, name -> environment.getOrDefault(name, "")));
    }

    /** The cases are those of Go's httpproxy. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "https://api.example.com      | ''                        | true",
                "https://localhost:6443       | ''                        | false",
                "https://127.0.0.1:6443       | ''                        | false",
                "https://[::1]:6443           | ''                        | false",
                "https://api.example.com      | *                         | false",
                "https://api.example.com      | other.com, example.com    | false",
                "https://example.com          | example.com               | false",
                "https://API.example.com      | Example.COM               | false",
                "https://example.com          | .example.com              | true",
                "https://api.example.com      | *.example.com             | false",
                "https://notexample.com       | example.com               | true",
                "https://api.example.com      | example.com:443           | false",
                "https://api.example.com:6443 | example.com:443           | true",
                "https://10.96.0.1            | 10.96.0.1                 | false",
                "https://10.96.0.1:6443       | 10.96.0.1:443             | true",
                "https://10.96.0.1:6443       | [10.96.0.1]:6443          | false",
                "https://10.96.0.1            | 10.96.0.0/12              | false",
                "https://10.112.0.1           | 10.96.0.0/12              | true",
                "https://10.96.0.1            | 10.96.0.0/x,svc           | true",
                "https://[fd00::1]:6443       | fd00::/8                  | false",
                "https://[fd00::1]:6443       | fd00:0::1                 | false",
                "https://[fd00::1]:6443       | [fd00::1]:6443            | false",
                "https://api.example.com      | 10.96.0.0/12              | true",
            })
    void noProxy(String server, String noProxy, boolean isProxied) throws IOException {
        assertEquals(
                isProxied ? "proxy/<unresolved>:3128" : "null",
                proxy(server, Map.of("HTTPS_PROXY", "proxy:3128", "no_proxy", noProxy)));
    }

    @Test
    void variables() throws IOException {
        assertEquals("null", proxy("https://a", Map.of("HTTP_PROXY", "http://proxy")));
        assertEquals("proxy/<unresolved>:80", proxy("http://a", Map.of("HTTP_PROXY", "http://proxy")));
        assertEquals("proxy/<unresolved>:80", proxy("https://a", Map.of("https_proxy", "http://proxy/")));
    }

    @Test
    void unsupportedProxies() {
        for (String value :
                new String[] {"socks5://proxy", "https://proxy", "http://u:secret@proxy", "http://a b", ":"}) {
            String message = String.valueOf(assertThrows(
                            IOException.class, () -> proxy("https://a", Map.of("HTTPS_PROXY", value)))
                    .getMessage());
            assertTrue(message.contains("HTTPS_PROXY") && !message.contains("secret"), message);
        }
    }
}
