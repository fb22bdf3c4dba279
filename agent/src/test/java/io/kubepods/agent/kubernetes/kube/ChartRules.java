package io.kubepods.agent.kubernetes.kube;

import io.fabric8.kubernetes.api.model.rbac.ClusterRole;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.kubepods.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The permissions in the chart's ClusterRole, such as {@code authentication.k8s.io/tokenreviews create}. */
public final class ChartRules {
    private static final Path DEPLOY = Repository.path("deploy");
    private static final Pattern PATH =
            Pattern.compile("/(?:api|apis/(?<group>[^/]+))/v1/(?:namespaces/[^/]+/)?(?<resource>[a-z]+).*");

    private ChartRules() {}

    /** The template's rules with all features enabled. */
    public static Set<String> withAllFeatures() throws IOException {
        return of(Files.readAllLines(DEPLOY.resolve("chart/templates/rbac.yaml")).stream()
                .filter(line -> !line.contains("{{"))
                .collect(Collectors.joining("\n")));
    }

    /** The rules of the manifest for a privilege level, without optional features. */
    public static Set<String> rendered(String level) throws IOException {
        return of(Files.readString(DEPLOY.resolve("manifests/" + level + ".yaml")));
    }

    private static Set<String> of(String manifests) {
        KubernetesSerialization yaml = new KubernetesSerialization();
        return Stream.of(manifests.split("\n---\n"))
                .filter(document -> document.contains("kind: ClusterRole\n"))
                .filter(document -> document.contains("\nrules:") && !document.contains("templates/plugin.yaml"))
                .flatMap(document -> yaml.unmarshal(document, ClusterRole.class).getRules().stream())
                .filter(rule -> rule.getNonResourceURLs().isEmpty()) // the scraper's
                .flatMap(rule -> rule.getApiGroups().stream()
                        .flatMap(group -> rule.getResources().stream()
                                .flatMap(resource ->
                                        rule.getVerbs().stream().map(verb -> group + "/" + resource + " " + verb))))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The permissions that these requests need. */
    public static Set<String> needed(Collection<TestApiServer.Request> requests) {
        return requests.stream().map(ChartRules::needed).collect(Collectors.toCollection(TreeSet::new));
    }

    private static String needed(TestApiServer.Request request) {
        if (request.uri().equals("/configz")) {
            return "/nodes/configz get"; // checked by the kubelet
        }
        if (request.uri().equals("/stats/summary")) {
            return "/nodes/stats get";
        }
        Matcher path = PATH.matcher(request.uri());
        if (!path.matches()) {
            return request.method() + " " + request.uri(); // matches no rule
        }
        String resource = path.group("resource");
        String verb = request.method().equals("POST")
                ? "create"
                : resource.equals("nodes") ? "get" : request.uri().contains("watch=") ? "watch" : "list";
        String group = path.group("group");
        return (group == null ? "" : group) + "/" + resource + " " + verb;
    }
}
