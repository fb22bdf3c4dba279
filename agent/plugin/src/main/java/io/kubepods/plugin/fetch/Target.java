package io.kubepods.plugin.fetch;

import io.kubepods.agent.view.NearestNames;
import io.kubepods.model.kubelet.Workload;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * What a user asks about: {@code NAME} or {@code KIND/NAME} as for kubectl, or {@code NAMESPACE/NAME} as alerts and agents write it.
 *
 * @param kind in lower case; "" for a pod or a workload of any kind
 */
public record Target(String namespace, String kind, String name) {
    private static final Map<String, String> SHORT_NAMES = Map.of(
            "po", "pod",
            "deploy", "deployment",
            "sts", "statefulset",
            "ds", "daemonset",
            "rs", "replicaset",
            "rc", "replicationcontroller",
            "cj", "cronjob",
            "job", "job",
            "ro", "rollout",
            "dc", "deploymentconfig");
    /** One character of a generated suffix, which has no vowels (apimachinery's util/rand). */
    private static final String RANDOM = "[bcdfghjklmnpqrstvwxz2456789]";

    /** What a controller adds to its name for a pod, such as -0, -x7k2p or -5d8f7b9c4-x7k2p. */
    private static final String SUFFIX = "(-\\d+|(-\\d+|-" + RANDOM + "{5,10})?-" + RANDOM + "{5})";

    /** A generated name is cut to 58 characters before its five random ones. */
    static final int KEPT_OF_NAME = 58;

    /** The longest name of a Deployment that is never cut. A Deployment adds up to twelve characters before the cut. */
    private static final int LONGEST_WHOLE_NAME = KEPT_OF_NAME - 12;

    private static final Pattern NAMES = Pattern.compile("[\\w.-]+(/[\\w.-]+){0,2}");

    /** Parses the user's argument, with a default namespace. Throws IllegalArgumentException if it is no name. */
    public static Target parse(String text, String namespace) {
        if (!NAMES.matcher(text).matches()) {
            throw new IllegalArgumentException(
                    "\"" + text + "\" is not a name. Write POD, NAMESPACE/POD or KIND/NAME, such as deploy/cart.");
        }
        String[] parts = text.split("/", -1);
        if (parts.length == 1) {
            return new Target(namespace, "", text);
        }
        String kind = kind(parts[parts.length - 2]);
        return kind.isEmpty()
                ? new Target(parts[0], "", parts[1]) // a third part is a container
                : new Target(parts.length == 3 ? parts[0] : namespace, kind, parts[parts.length - 1]);
    }

    /**
     * Returns the kind that a word names, in the singular; "" if the word is a namespace. Namespaces have no capital
     * letters and no dots, so CloneSet and cloneset.apps.kruise.io are kinds.
     */
    private static String kind(String text) {
        String word = text.toLowerCase(Locale.ROOT).replaceFirst("\\..*", "");
        String singular = SHORT_NAMES.getOrDefault(word, word.replaceFirst("s$", ""));
        return SHORT_NAMES.containsValue(singular) || !word.equals(text) ? singular : "";
    }

    /**
     * Like {@link #parse}, but also knows node/NAME and svc/NAME. These words can be namespaces too. A pod or workload
     * in such a namespace wins. So does a namespace with pods, if there is no such node or Service. Node/NAME and
     * Service/NAME are never ambiguous, because a namespace has no capital letters.
     */
    public static Target resolve(String text, String namespace, ObjectSource cluster)
            throws IOException, InterruptedException {
        Target plain = parse(text, namespace);
        if (!text.matches("(no|nodes?|svc|services?)/[^/]+")) {
            return plain;
        }
        Target other = text.startsWith("n") ? new Target("", "node", plain.name) : service(namespace, plain.name);
        List<ClusterPod> pods = List.of();
        List<JsonNode> found = new ArrayList<>();
        try {
            pods = cluster.pods(plain.namespace, "", "");
            if (!pods.isEmpty()) {
                cluster.list(other.kind + "s", other.namespace, "", "metadata.name=" + other.name, found::add);
            }
        } catch (Cluster.ForbiddenException _) {
            // The user has not meant what they may not list.
        }
        boolean isNodeOrService =
                pods.isEmpty() || (!found.isEmpty() && pods.stream().noneMatch(plain::includes));
        return isNodeOrService ? other : plain;
    }

    public static Target service(String namespace, String name) {
        return new Target(namespace, "service", name);
    }

    public boolean isNode() {
        return kind.equals("node");
    }

    boolean isService() {
        return kind.equals("service");
    }

    boolean mayBePod() {
        return kind.isEmpty() || kind.equals("pod");
    }

    /** True if the target names this workload. Parsing has taken the last s of a kind such as Redis for a plural. */
    public boolean is(Workload workload) {
        return workload.name().equals(name)
                && (kind.isEmpty()
                        || workload.kind().equalsIgnoreCase(kind)
                        || workload.kind().equalsIgnoreCase(kind + "s"));
    }

    public boolean includes(ClusterPod pod) {
        return (mayBePod() && pod.pod().equals(name)) || is(pod.workload()) || is(pod.controller());
    }

    /** True if the name of a pod fits this target, as cart-0 fits sts/cart. For pods that no longer exist. */
    public boolean mayHaveOwned(String pod) {
        if (kind.equals("pod") || isService() || pod.equals(name)) {
            return mayBePod() && pod.equals(name);
        }
        boolean isCut = name.length() > LONGEST_WHOLE_NAME && pod.length() == KEPT_OF_NAME + 5;
        boolean isUnknownKind = !kind.isEmpty() && !SHORT_NAMES.containsValue(kind);
        if (isCut || isUnknownKind) {
            return pod.regionMatches(0, name + "-", 0, Math.min(KEPT_OF_NAME, name.length() + 1));
        }
        return pod.matches(Pattern.quote(name) + (kind.equals("cronjob") ? "(-\\d{8})?" : "") + SUFFIX);
    }

    /** Guesses the workload from the name of a pod. */
    public static String withoutSuffix(String pod) {
        return pod.replaceFirst(SUFFIX + "$", "");
    }

    /** Returns the message that nothing matches. It suggests similar names from these pods of the namespace. */
    public String notFound(List<ClusterPod> pods) {
        List<String> names = pods.stream()
                .flatMap(pod -> Stream.of(pod.workload().name(), pod.pod()))
                .distinct()
                .toList();
        List<String> nearest = NearestNames.of(name, names);
        return "The namespace " + namespace + " has no " + (mayBePod() ? "pod or workload " : "pods of " + kind + "/")
                + name + (nearest.isEmpty() ? "." : ". Did you mean " + String.join(", ", nearest) + "?");
    }

    /** Returns KIND/NAME with the short name of the kind, as in deploy/cart. */
    public static String shortName(Workload workload) {
        return SHORT_NAMES.entrySet().stream()
                        .filter(each -> each.getValue().equalsIgnoreCase(workload.kind()))
                        .map(Map.Entry::getKey)
                        .findFirst()
                        .orElse(workload.kind())
                + "/" + workload.name();
    }
}
