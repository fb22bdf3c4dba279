package io.kubepods.agent.kubernetes.kube;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Base64;

/** What the agent proves its identity with. Files are read, and programs are run, whenever they may have something new. */
@FunctionalInterface
interface Credentials {
    /**
     * Either part may be empty.
     *
     * @param authorization the header's value
     * @param certificate a chain of certificates in PEM
     * @param key the private key of the first one in PEM
     */
    record Login(String authorization, String certificate, String key) {
        static final Login NONE = new Login("", "", "");

        /** @param login a name, a colon and a password */
        static Login basic(String login) {
            String withColon = login.contains(":") ? login : login + ":";
            return new Login("Basic " + Base64.getEncoder().encodeToString(withColon.getBytes(UTF_8)), "", "");
        }
    }

    /** Called for each request, a few in five minutes. Fails with {@link ApiException.Reason#TOKEN}. */
    Login get() throws ApiException, InterruptedException;

    /** The server answered with 401. */
    default void reject(Login login) {}
}
