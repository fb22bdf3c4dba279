package io.kubepods.agent.server.access;

import io.kubepods.agent.text.SafeText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;
import org.snakeyaml.engine.v2.schema.CoreSchema;

/**
 * A value in a YAML file with its position, so that errors name the line and the key. Missing and empty values are
 * treated alike.
 *
 * @param file the file's name for errors
 * @param path the keys that lead to the value, as in {@code tls_server_config.cipher_suites[0]}
 * @param text "" unless it is a single value
 * @param keys empty unless it is a mapping
 * @param elements empty unless it is a list
 */
record ConfigNode(
        String file, int line, String path, String text, Map<String, ConfigNode> keys, List<ConfigNode> elements) {
    private static final LoadSettings YAML = LoadSettings.builder()
            .setSchema(new CoreSchema())
            .setMaxAliasesForCollections(0) // no two sections are alike, and nested aliases could fill the heap
            .build();

    private static ConfigNode empty(String file, int line, String path) {
        return new ConfigNode(file, line, path, "", Map.of(), List.of());
    }

    static ConfigNode parse(String file, String yaml) throws IOException {
        try {
            Node root = new Compose(YAML).composeString(yaml).orElse(null);
            return root == null ? empty(file, 1, "") : of(root, file, 1, "");
        } catch (MarkedYamlEngineException e) {
            int line = e.getProblemMark().map(mark -> mark.getLine() + 1).orElse(1);
            String context = e.getContext() == null || e.getContext().isEmpty() ? "" : e.getContext() + ", ";
            throw empty(file, line, "").wrong("invalid YAML: " + context + e.getProblem(), e);
        } catch (YamlEngineException e) {
            throw empty(file, 1, "").wrong("invalid YAML: " + e.getMessage(), e);
        } catch (StackOverflowError e) {
            throw new IOException("The web config file " + file + " is nested too deeply.", e);
        }
    }

    /** Converts a node of the YAML parser, with all its children. Throws if a key occurs twice. */
    private static ConfigNode of(Node node, String file, int line, String path) throws IOException {
        String text = node instanceof ScalarNode scalar && !node.getTag().equals(Tag.NULL) ? scalar.getValue() : "";
        Map<String, ConfigNode> keys = new LinkedHashMap<>();
        List<ConfigNode> elements = new ArrayList<>();
        if (node instanceof MappingNode mapping) {
            for (NodeTuple entry : mapping.getValue()) {
                String key = of(entry.getKeyNode(), file, line, path).value();
                ConfigNode value = of(entry.getValueNode(), file, line(entry.getKeyNode()), childPath(path, key));
                if (keys.put(key, value) != null) {
                    throw value.wrong("this key is there twice");
                }
            }
        } else if (node instanceof SequenceNode sequence) {
            for (Node element : sequence.getValue()) {
                elements.add(of(element, file, line(element), path + "[" + elements.size() + "]"));
            }
        }
        return new ConfigNode(file, line, path, text, keys, elements);
    }

    private static int line(Node node) {
        return node.getStartMark().map(mark -> mark.getLine() + 1).orElse(1);
    }

    private static String childPath(String path, String key) {
        return path.isEmpty() ? key : path + "." + key;
    }

    boolean isEmpty() {
        return text.isEmpty() && keys.isEmpty() && elements.isEmpty();
    }

    /** Returns the value of this key; an empty node if the key is missing. */
    ConfigNode get(String key) {
        ConfigNode found = keys.get(key);
        return found == null ? empty(file, line, childPath(path, key)) : found;
    }

    Map<String, ConfigNode> mapping() throws IOException {
        if (!text.isEmpty() || !elements.isEmpty()) {
            throw wrong("expected keys with values");
        }
        return keys;
    }

    /** Returns this node. Throws if it has a key that is not in {@code known}, a list that is separated by spaces. */
    ConfigNode only(String known) throws IOException {
        Set<String> names = new TreeSet<>(List.of(known.split(" ")));
        for (Map.Entry<String, ConfigNode> key : mapping().entrySet()) {
            if (!names.contains(key.getKey())) {
                throw key.getValue().wrong("unknown key; allowed are " + String.join(", ", names));
            }
        }
        return this;
    }

    /** Returns a single value as text; "" if it is missing. Throws for a mapping or a list. */
    String value() throws IOException {
        if (!keys.isEmpty() || !elements.isEmpty()) {
            throw wrong("expected a single value");
        }
        return text;
    }

    /** Returns the value as a boolean, or {@code otherwise} if it is missing. Accepts YAML 1.1's words, as Go does. */
    boolean bool(boolean otherwise) throws IOException {
        return switch (value().toLowerCase(Locale.ROOT)) {
            case "" -> otherwise;
            case "true", "yes", "on", "y" -> true;
            case "false", "no", "off", "n" -> false;
            default -> throw wrong("expected true or false, but found " + text);
        };
    }

    List<ConfigNode> list() throws IOException {
        if (!text.isEmpty() || !keys.isEmpty()) {
            throw wrong("expected a list");
        }
        return elements;
    }

    /** Returns an exception for the user that names the file, the line and the key, and says what is wrong. */
    IOException wrong(String what) {
        return wrong(what, null);
    }

    IOException wrong(String what, @Nullable Throwable cause) {
        String place = "The web config file " + file + ", line " + line + (path.isEmpty() ? "" : ", " + path);
        String sentence = place + ": " + what + ".";
        return new IOException(SafeText.of(sentence), cause); // keys may contain line ends
    }
}
