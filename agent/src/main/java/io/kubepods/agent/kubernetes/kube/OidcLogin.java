package io.kubepods.agent.kubernetes.kube;

import io.kubepods.agent.kubernetes.kube.ApiException.Reason;
import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The token of the auth-provider oidc. After a 401, kubectl renews it and stores it in the kubeconfig file. A refresh token may be valid
 * only once, so a renewal of our own would have to rewrite the user's file.
 */
final class OidcLogin implements Credentials {
    private final List<Path> paths;
    private final String contextName;
    private final String userName;
    private final KubectlSettings flags;
    private Login login;
    private boolean needsRenewal;

    OidcLogin(Login stored, List<Path> paths, String contextName, String userName, KubectlSettings flags) {
        this.paths = paths;
        this.contextName = contextName;
        this.userName = userName;
        this.flags = flags;
        login = stored;
        needsRenewal = stored.authorization().isEmpty();
    }

    @Override
    public synchronized Login get() throws ApiException, InterruptedException {
        if (needsRenewal) {
            needsRenewal = false;
            try {
                login = new Login("Bearer " + renew(), login.certificate(), login.key());
            } catch (IOException e) {
                throw new ApiException(
                        Reason.TOKEN, "cannot renew the token of user " + userName + ": " + ErrorMessages.of(e), e);
            }
        }
        return login;
    }

    @Override
    public synchronized void reject(Login refused) {
        needsRenewal |= refused.equals(login);
    }

    /** Runs kubectl, which renews the token, and returns the token that is then in the kubeconfig files. */
    private String renew() throws IOException, InterruptedException {
        Path kubectl = Programs.find("kubectl", flags.environment())
                .orElseThrow(() -> new IOException("kubectl is not in PATH"));
        ProcessBuilder request = new ProcessBuilder(
                kubectl.toString(),
                "get",
                "--raw=/version",
                "--request-timeout=1m",
                "--context=" + contextName,
                "--user=" + userName);
        for (var settings : List.of(flags.context(), flags.cluster())) {
            settings.properties()
                    .forEach(flag -> request.command()
                            .add("--" + flag.getKey() + "=" + flag.getValue().asString()));
        }
        request.environment()
                .put("KUBECONFIG", paths.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator)));
        request.redirectOutput(Redirect.DISCARD)
                .redirectError(Redirect.INHERIT)
                .start()
                .waitFor();
        return new KubeconfigFiles(paths, "")
                .find("user", userName)
                .map(KubeconfigUser::storedToken)
                .filter(token -> !token.isEmpty())
                .orElseThrow(() -> new IOException("kubectl has stored none"));
    }
}
