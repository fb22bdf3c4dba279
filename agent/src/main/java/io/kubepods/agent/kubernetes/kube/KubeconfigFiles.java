package io.kubepods.agent.kubernetes.kube;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Merges kubeconfig files as kubectl does: the first file that has a name, or a current context, decides. */
public final class KubeconfigFiles {
    /**
     * A context, cluster or user.
     *
     * @param file the entry's file, whose directory is the start of relative paths; null if it is not from a file
     */
    record Entry(@Nullable Path file, ObjectNode settings) {
        static Entry empty() {
            return new Entry(null, JsonNodeFactory.instance.objectNode());
        }

        String text(String name) {
            return KubernetesJson.text(settings, name);
        }

        boolean has(String name) {
            return !text(name).isEmpty();
        }

        /** True if the setting names a file, or has its content with the suffix -data. */
        boolean hasContent(String name) {
            return has(name) || has(name + "-data");
        }

        /** Returns the decoded setting with -data, or else the text of the named file; "" if neither is set. */
        String content(String name) throws ApiException {
            if (has(name + "-data")) {
                return new String(Base64.getMimeDecoder().decode(text(name + "-data")), UTF_8);
            }
            return has(name) ? ApiServer.read(name, resolve(text(name))) : "";
        }

        /** Resolves a path from the entry's file. As in Go, ".." removes the directory before it, even a link. */
        Path resolve(String name) {
            Path path = Path.of(name);
            return file == null || path.isAbsolute()
                    ? path
                    : file.toAbsolutePath().resolveSibling(path).normalize();
        }

        /** Returns a copy in which flags replace settings. A flag for a file also removes its setting with -data. */
        Entry with(ObjectNode flags) {
            ObjectNode merged = settings.objectNode().setAll(settings);
            flags.propertyNames().forEach(name -> merged.remove(name + "-data"));
            return new Entry(file, merged.setAll(flags));
        }

        String source() {
            return file == null ? "command line" : "kubeconfig file " + file;
        }
    }

    private final List<Path> paths;
    private final Map<Path, JsonNode> files = new LinkedHashMap<>();
    private final String flag;

    /** Reads the files. {@code flag} is the flag that names them, for messages; "" if there is none. */
    public KubeconfigFiles(List<Path> paths, String flag) throws IOException {
        this.paths = paths;
        this.flag = flag;
        for (Path path : paths) {
            try {
                JsonNode yaml = Yaml.read(TextFile.read(path));
                if (!yaml.isNull() && !yaml.isMissingNode()) {
                    files.put(path, yaml);
                }
            } catch (IOException e) {
                throw invalid(List.of(path), ErrorMessages.of(e), e);
            }
        }
    }

    List<Path> paths() {
        return paths;
    }

    boolean isEmpty() {
        return files.isEmpty();
    }

    IOException invalid(String problem, @Nullable Throwable cause) {
        return invalid(isEmpty() ? paths : files.keySet(), problem, cause);
    }

    private IOException invalid(Collection<Path> named, String problem, @Nullable Throwable cause) {
        String names = named.stream().map(Path::toString).collect(Collectors.joining(" + "));
        String source = named.isEmpty() ? "connection settings" : "kubeconfig file " + names;
        return new IOException(
                "Cannot use the " + source + (flag.isEmpty() ? "" : " of " + flag) + ": " + problem + ".", cause);
    }

    /** Returns the first current context that a file names; "" if there is none. */
    String currentContext() {
        return files.values().stream()
                .map(file -> text(file, "current-context"))
                .filter(each -> !each.isEmpty())
                .findFirst()
                .orElse("");
    }

    /** Returns the first entry with this name. The kind is "context", "cluster" or "user". */
    Optional<Entry> find(String kind, String name) throws IOException {
        for (Map.Entry<Path, JsonNode> file : files.entrySet()) {
            JsonNode found = KubernetesJson.find(file.getValue(), kind + "s", "name", name);
            if (!text(found, kind).isEmpty()) { // or the user would silently have no credentials
                throw invalid(
                        List.of(file.getKey()),
                        "the " + kind + " " + name
                                + " is a text instead of settings. Put a plain space after each colon",
                        null);
            }
            if (found.isObject()) {
                return Optional.of(new Entry(
                        file.getKey(),
                        found.path(kind) instanceof ObjectNode settings
                                ? settings
                                : Entry.empty().settings()));
            }
        }
        return Optional.empty();
    }
}
