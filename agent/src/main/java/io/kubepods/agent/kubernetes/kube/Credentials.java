package io.kubepods.agent.kubernetes.kube;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Base64;

/** What the agent proves its identity with. Files are read, and programs are run, whenever they may have something new. */
@FunctionalInterface
interface Credentials {
    /**
     * The credentials for one request. The header, the certificate, or both may be empty.
     *
     * @param authorization the value of the header Authorization
     * @param certificate a chain of certificates in PEM
     * @param key the private key of the first certificate in PEM
     */
    record Login(String authorization, String certificate, String key) {
        static final Login NONE = new Login("", "", "");

        /** Returns the login for basic authentication with a text such as "name:password". */
        static Login basic(String login) {
            String withColon = login.contains(":") ? login : login + ":";
            return new Login("Basic " + Base64.getEncoder().encodeToString(withColon.getBytes(UTF_8)), "", "");
        }
    }

    /** Returns the current login. Called for each request. Fails with {@link ApiException.Reason#TOKEN}. */
    Login get() throws ApiException, InterruptedException;

    /** Records that the server has answered this login with 401. */
    default void reject(Login login) {}
}
