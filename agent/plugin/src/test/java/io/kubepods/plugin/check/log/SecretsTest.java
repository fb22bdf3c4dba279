package io.kubepods.plugin.check.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.Seed;
import io.kubepods.plugin.objects.Api;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/** Secrets go the whole way, from a line of the log to the excerpt. */
class SecretsTest {
    private static final String ODD = "@:/#?&=%+$!*,;(){}[]<>|~^'\"\\é";

    private static String shown(String line) {
        return String.join("\n", new Excerpt(LogLine.of(Instant.EPOCH, line)).lines());
    }

    /** BARE has no space, SPACED has some, and the others are quoted as their format requires. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "cannot reach postgres://shop:BARE@db/shop",
                "cannot reach redis://:BARE@db",
                "cannot reach amqp://shop@example:BARE@db",
                "dial shop:BARE@tcp(db:3306)/shop",
                "jdbc:oracle:thin:shop/BARE@db:1521",
                "jdbc:mysql://db/shop?user=a&password=BARE",
                "Server=db;Password=SPACED;Encrypt=true",
                "Server=db; Pwd=SINGLE",
                "AccountName=a;AccountKey=BARE",
                "host=db password=SINGLE sslmode=disable",
                "config {\"user\":\"a\",\"password\":DOUBLE}",
                "{\"msg\": \"start\", \"db\": {\"clientSecret\": DOUBLE}}",
                "body=\"{\\\"api_key\\\":NESTED}\"",
                "[{\"name\":\"DB_PASSWORD\",\"value\":DOUBLE}]",
                "  password: SPACED",
                "- token: SINGLE",
                "using secretKey: BARE",
                "{'user': 'a', 'passwd': PYTHON}",
                "connect(password=bPYTHON)",
                "SECRET_KEY = DOUBLE",
                "{:password=>DOUBLE}",
                "{User:a Password:BARE}",
                "> Authorization: Basic BARE",
                "map[Authorization:[Bearer BARE]]",
                "{'Authorization': PYTHON}",
                "X-Api-Key: BARE",
                "with JWT_KEY=BARE",
                "GET /v1?key=BARE",
                "(b'x-api-key', bPYTHON)",
                "['mysqldump', '-uroot', '-pBARE']",
                "Cookie: a=b; session=BARE",
                "AWS_SECRET_ACCESS_KEY=SPACED",
                "+ export DB_PASS=BARE",
                "java -Ddb.password=BARE",
                "run --db-password BARE",
                "run --token=DOUBLE",
                "['run', '--password', PYTHON]",
                "mysql -u root -pBARE shop",
                "redis-cli -h db -a BARE ping",
                "curl -s -u shop:BARE http://db",
                "requirepass DOUBLE",
                "CREATE USER a PASSWORD SINGLE"
            })
    void noPartOfASecretIsShown(String form) {
        Random random = Seed.random(SecretsTest.class);
        for (int i = 0; i < 100; i++) {
            String bare = random.ints(5, 0, ODD.length())
                    .mapToObj(at -> "Zq7" + ODD.charAt(at))
                    .collect(Collectors.joining("", "", "Zq7"));
            String spaced = bare + " Zq7";
            String json = JsonMapper.shared().writeValueAsString(spaced);
            String line = form.replace("BARE", bare)
                    .replace("SPACED", spaced)
                    .replace("DOUBLE", json)
                    .replace("NESTED", json.replace("\\", "\\\\").replace("\"", "\\\""))
                    .replace("SINGLE", "'" + spaced.replace("'", "''") + "'")
                    .replace("PYTHON", "'" + spaced.replace("\\", "\\\\").replace("'", "\\'") + "'");
            for (String text : List.of(shown(line), Api.says(line))) {
                assertTrue(text.contains("***") && !text.contains("Zq7"), line + " gives " + text);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "open /var/run/secrets/kubernetes.io/serviceaccount/token: no such file or directory",
                "token: no such file",
                "Missing required secret: STRIPE_API_KEY",
                "loading credentials: AccessDenied: not authorized",
                "ExpiredToken: The token expired",
                "--password flag is required",
                "open /etc/passwd: too many open files",
                "err=\"not found\" secret=\"shop/web-tls\"",
                "secret \"web-tls\" not found",
                "secret=web-tls namespace=shop",
                "secretName: web-tls",
                "couldn't find key password in Secret shop/db",
                "password authentication failed for user \"shop\"",
                "Access denied for user 'root'@'10.0.0.1' (using password: YES)",
                "failed to fetch oauth token: unexpected status: 401",
                "DB_PASSWORD: parameter not set",
                "KeyError: 'DB_PASSWORD'",
                "--password is required",
                "Head \"https://registry:5000/v2/a@sha256:12\"",
                "proxy bypass=10.0.0.0/8",
                "SyntaxError: Unexpected token: }"
            })
    void theCauseStays(String line) {
        assertEquals(line, shown(line));
    }

    @Test
    void theCutOfALongLineShowsNoSecret() {
        assertFalse(shown("a ".repeat(600) + "token=" + "Zq7".repeat(900)).contains("Zq7"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "- name: DB_PASSWORD\n  value: Zq7",
                "\"name\": \"API_TOKEN\",\n\"value\": \"Zq7\"",
                "password: |\n  Zq7",
                "LONG\nZq7=="
            })
    void theLineBeforeCanMarkASecret(String lines) {
        String text = shown(lines.replace("LONG", "Zq7/".repeat(16)));
        assertTrue(text.contains("***") && !text.contains("Zq7"), text);
    }
}
