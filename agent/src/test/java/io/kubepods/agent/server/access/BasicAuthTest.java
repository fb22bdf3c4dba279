package io.kubepods.agent.server.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.agent.server.http.Authenticator.Credentials;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The cost of a login, which its duration shows to everyone. */
class BasicAuthTest {
    private static final String SALT_AND_HASH = "X0h1gDsPszWURQaxFh.zoubFi6DXncSjhoQNJgRrnGs7EsimhC7z";

    /** Nine users with cost 10, and one with cost 18. */
    private static BasicAuth users() {
        Map<String, String> hashes = new HashMap<>(Map.of("user9", "$2y$18$" + SALT_AND_HASH + "9"));
        for (int i = 0; i < 9; i++) {
            hashes.put("user" + i, "$2y$10$" + SALT_AND_HASH + i);
        }
        return new BasicAuth(hashes, Set.of());
    }

    private static int cost(BasicAuth users, String name) {
        String login = Base64.getEncoder().encodeToString((name + ":wrong").getBytes(UTF_8));
        return users.queue(new Credentials("/", "Basic " + login));
    }

    @Test
    void unknownNamesCostAsMuchAsUsers() {
        BasicAuth users = users();
        BasicAuth onAnotherNode = users();

        long expensive = IntStream.range(0, 1_000)
                .filter(i -> cost(users, "unknown" + i) == 18)
                .count();

        assertTrue(expensive > 50 && expensive < 150, () -> expensive + " of 1,000 instead of a tenth");
        for (int i = 0; i < 100; i++) {
            assertEquals(cost(users, "unknown" + i), cost(onAnotherNode, "unknown" + i));
        }
        assertEquals(10, cost(users, "user0"));
        assertEquals(18, cost(users, "user9"));
    }
}
