package io.kubepods.agent.kubernetes.kube;

import io.kubepods.agent.kubernetes.kube.Credentials.Login;
import java.time.Duration;
import java.util.function.LongSupplier;

/** Sends a request with the current credentials. A patient client repeats it, as kubectl does. The agent's callers choose their own delays. */
record Attempts(ApiServer server, Connection connection, LongSupplier nanos) {
    interface Request<T> {
        T send(Login login) throws ApiException, InterruptedException;
    }

    /** @param timeout the longest time for all attempts, and the waits between them */
    <T> T send(Duration timeout, Request<T> request) throws ApiException, InterruptedException {
        Credentials credentials = server.user().credentials();
        Login login = credentials.get();
        Retries retries = new Retries(timeout);
        boolean hasRenewedLogin = false;
        while (true) {
            boolean hasTriedAllAddresses = connection.triesAllAddresses();
            long start = nanos.getAsLong();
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
                boolean repeats;
                if (isLoginRefused && !hasRenewedLogin) {
                    Login refused = login;
                    login = credentials.get();
                    hasRenewedLogin = true;
                    repeats = !login.equals(refused);
                } else {
                    repeats = (!hasTriedAllAddresses && connection.tryOtherAddresses(e))
                            || retries.waitAfter(e, Duration.ofNanos(nanos.getAsLong() - start));
                }
                if (!repeats) {
                    throw e;
                }
            }
        }
    }
}
