package io.kubepods.agent.kubernetes.kube;

import io.kubepods.agent.kubernetes.kube.Credentials.Login;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Sends a request with the current credentials. A patient client, which the kubectl plugin has, repeats a failed
 * request as kubectl does. The agent's client does not, because its callers choose their own delays.
 */
record Attempts(ApiServer server, Connection connection, LongSupplier nanos) {
    interface Request<T> {
        T send(Login login) throws ApiException, InterruptedException;
    }

    /** Returns the result of the first attempt that succeeds. The timeout limits the retries, not an attempt. */
    <T> T send(Duration timeout, Request<T> request) throws ApiException, InterruptedException {
        Credentials credentials = server.user().credentials();
        Login login = credentials.get();
        Retries retries = new Retries(timeout);
        boolean hasRenewedLogin = false;
        while (true) {
            boolean hasTriedAllAddresses = connection.triesAllAddresses();
            long startNanos = nanos.getAsLong();
            try {
                return request.send(login);
            } catch (ApiException e) {
                boolean isLoginRefused = e.status() == 401;
                if (isLoginRefused) {
                    credentials.reject(login);
                }
                if (!server.transport().isPatient()) {
                    throw e;
                }
                boolean shouldRepeat;
                if (isLoginRefused && !hasRenewedLogin) {
                    Login refused = login;
                    login = credentials.get();
                    hasRenewedLogin = true;
                    shouldRepeat = !login.equals(refused);
                } else {
                    shouldRepeat = (!hasTriedAllAddresses && connection.tryOtherAddresses(e))
                            || retries.waitAfter(e, Duration.ofNanos(nanos.getAsLong() - startNanos));
                }
                if (!shouldRepeat) {
                    throw e;
                }
            }
        }
    }
}
