package io.kubepods.agent.kubernetes.kube;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** The policy in kubectl's preferences that says which login programs may run (kubectl/pkg/kuberc, 1.36). */
public final class Kuberc {
    static final Kuberc NONE = new Kuberc(Path.of(""), List.of());

    private static final String POLICY = "credentialPluginPolicy";
    private static final String ALLOWLIST = "credentialPluginAllowlist";
    private static final String GROUP = "kubectl.config.k8s.io/";
    private static final List<String> KNOWN_VERSIONS = List.of(GROUP + "v1beta1", GROUP + "v1alpha1");
    private static final Pattern SEPARATOR = Pattern.compile("(?m)^---.*");

    private final Path file;

    /** A program runs only if each of them allows it. */
    private final List<Policy> policies;

    private record Policy(String name, List<String> allowed) {
        static Policy of(JsonNode preferences) {
            return new Policy(
                    text(preferences, POLICY),
                    preferences
                            .path(ALLOWLIST)
                            .valueStream()
                            .map(entry -> text(
                                    entry, text(entry, "command").isEmpty() ? "name" : "command")) // name until 1.35
                            .toList());
        }
    }

    private Kuberc(Path file, List<Policy> policies) {
        this.file = file;
        this.policies = policies;
    }

    /**
     * @param flag the value of --kuberc, or ""
     * @param standard the file that is used if it exists and no other one is named
     * @param warnings gets a sentence if that file is ignored
     */
    public static Kuberc load(String flag, Path standard, UnaryOperator<String> environment, Consumer<String> warnings)
            throws IOException {
        String variable = environment.apply("KUBERC");
        if (variable.equals("off") || environment.apply("KUBECTL_KUBERC").equalsIgnoreCase("false")) {
            if (!flag.isEmpty()) {
                throw new IOException("--kuberc cannot be combined with KUBERC=off or KUBECTL_KUBERC=false.");
            }
            return NONE;
        }
        String named = flag.isEmpty() ? variable : flag;
        Path file = named.isEmpty() ? standard : Path.of(named);
        if (named.isEmpty() && !Files.exists(file)) {
            return NONE;
        }
        List<Policy> policies = new ArrayList<>();
        JsonNode preferences;
        try {
            String text = TextFile.read(file);
            policies.addAll(newerPolicies(text));
            preferences = firstPreferences(text);
        } catch (IOException e) {
            if (policies.isEmpty()) {
                if (!named.isEmpty()) {
                    throw invalid(file, ErrorMessages.of(e));
                }
                warnings.accept("Ignoring the kuberc file " + file + ": " + ErrorMessages.of(e) + ".");
            }
            return new Kuberc(file, policies);
        }
        // The older version has no policy.
        if (text(preferences, "apiVersion").equals(GROUP + "v1beta1")) {
            policies.add(validPolicy(file, preferences));
        }
        return new Kuberc(file, policies);
    }

    /** The user's kubectl may be newer than this plugin, and obey these. */
    private static List<Policy> newerPolicies(String text) {
        List<Policy> policies = new ArrayList<>();
        for (String document : SEPARATOR.split(text, -1)) {
            try {
                JsonNode yaml = Yaml.read(document);
                String version = text(yaml, "apiVersion");
                if (version.startsWith(GROUP) && !KNOWN_VERSIONS.contains(version) && yaml.hasNonNull(POLICY)) {
                    policies.add(Policy.of(yaml));
                }
            } catch (IOException e) {
                // No version of kubectl reads such a document.
            }
        }
        return policies;
    }

    /** A file may have documents for several versions of kubectl. Each version skips those that it cannot read. */
    private static JsonNode firstPreferences(String text) throws IOException {
        IOException problem =
                new IOException("it has no document of the kind Preference and the apiVersion " + GROUP + "v1beta1");
        for (String document : SEPARATOR.split(text, -1)) {
            try {
                JsonNode yaml = Yaml.read(document);
                boolean isKnown = KNOWN_VERSIONS.contains(text(yaml, "apiVersion"));
                if (text.isBlank() || (isKnown && text(yaml, "kind").equals("Preference"))) {
                    return yaml;
                }
            } catch (IOException e) {
                problem = e;
            }
        }
        throw problem;
    }

    private static Policy validPolicy(Path file, JsonNode preferences) throws IOException {
        String policy = text(preferences, POLICY);
        if (preferences.path(POLICY).isContainer()
                || !List.of("", "AllowAll", "DenyAll", "Allowlist").contains(policy)) {
            throw invalid(file, POLICY + " must be AllowAll, DenyAll or Allowlist, but is " + preferences.path(POLICY));
        }
        List<String> allowed = Policy.of(preferences).allowed;
        for (String command : allowed) {
            if (command.isEmpty() || !Path.of(command).normalize().toString().equals(command)) {
                throw invalid(
                        file, "each entry of " + ALLOWLIST + " needs a command, as a name or a path without . and ..");
            }
        }
        if (policy.equals("Allowlist") ? allowed.isEmpty() : preferences.hasNonNull(ALLOWLIST)) {
            throw invalid(
                    file,
                    "the policy Allowlist needs entries in " + ALLOWLIST + ", and no other policy may have this list");
        }
        return new Policy(policy, allowed);
    }

    private static IOException invalid(Path file, String problem) {
        return new IOException("Cannot use the kuberc file " + file + ": " + problem + ".");
    }

    /** Fails if the program must not run. */
    void check(Path program, UnaryOperator<String> environment) throws IOException {
        String refusal = "The login program " + program + " is not allowed: the kuberc file " + file;
        for (Policy policy : policies) {
            if (!List.of("", "AllowAll", "Allowlist").contains(policy.name)) {
                throw new IOException(refusal + " has " + POLICY + ": " + policy.name + ".");
            }
            boolean isListed = policy.allowed.stream()
                    .flatMap(command -> Programs.find(command, environment).stream())
                    .anyMatch(program::equals);
            if (policy.name.equals("Allowlist") && !isListed) {
                throw new IOException(refusal + " does not list it in " + ALLOWLIST + ".");
            }
        }
    }
}
