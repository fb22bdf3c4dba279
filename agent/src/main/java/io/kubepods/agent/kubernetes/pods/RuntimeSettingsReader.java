package io.kubepods.agent.kubernetes.pods;

import static io.kubepods.agent.kubernetes.kube.JsonFilter.list;
import static io.kubepods.agent.kubernetes.kube.JsonFilter.object;
import static io.kubepods.agent.kubernetes.kube.JsonFilter.value;
import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;
import static io.kubepods.model.runtime.OptionParser.HIDDEN;

import io.kubepods.agent.kubernetes.kube.JsonFilter;
import io.kubepods.model.runtime.CacheOptions;
import io.kubepods.model.runtime.Option;
import io.kubepods.model.runtime.OptionParser;
import io.kubepods.model.runtime.RuntimeSettings;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringTokenizer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/** Reads the options of runtimes from a container's command, args and env. Their text can hold secrets, and must not leave this class. */
final class RuntimeSettingsReader {
    private static final JsonFilter WORD = value(PodLimits.WORD);
    private static final JsonFilter TEXT = value(PodLimits.OPTIONS);
    private static final JsonFilter SOURCE =
            object().with(object().with(WORD, "containerName", "resource", "divisor"), "resourceFieldRef");

    static final JsonFilter ENV = list(RuntimeSettingsReader::variable, PodLimits.RUNTIME_VARIABLES);

    /** Joins a list of words. A script for sh -c is split like them. */
    static final JsonFilter WORDS = RuntimeSettingsReader::join;

    /** The runtimes read these themselves. A later one overrides an earlier one. */
    private static final List<String> READ = List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "NODE_OPTIONS");

    private static final String OVERRIDES = "_JAVA_OPTIONS";

    /** Start scripts pass on variables such as JAVA_OPTS, CATALINA_OPTS and KAFKA_HEAP_OPTS. */
    private static final Pattern PASSED_ON =
            Pattern.compile("\\w*(JAVA|JVM|CATALINA|HEAP)_(OPTS|ARGS|OPTIONS|FLAGS)\\w*");

    /** Parts of the names above, and of those that options may refer to: -Xmx$(HEAP_SIZE). */
    private static final String[] WANTED = {
        "JAVA", "JVM", "CATALINA", "NODE_OPTIONS", "HEAP", "MEM", "XMX", "RAM_", "CPU"
    };

    private static final Map<String, Option> SINGLE = Map.of(
            "GOMEMLIMIT", Option.GO_MEMORY,
            "GOMAXPROCS", Option.GO_PROCESSORS,
            "DOTNET_GCHeapHardLimit", Option.DOTNET_HEAP,
            "COMPlus_GCHeapHardLimit", Option.DOTNET_HEAP,
            "DOTNET_GCHeapHardLimitPercent", Option.DOTNET_HEAP_PERCENTAGE,
            "COMPlus_GCHeapHardLimitPercent", Option.DOTNET_HEAP_PERCENTAGE,
            "DOTNET_PROCESSOR_COUNT", Option.DOTNET_PROCESSORS);

    /** The images of Redis Stack, Valkey and Bitnami pass these on. */
    private static final List<String> REDIS_FLAGS = List.of("REDIS_ARGS", "REDIS_EXTRA_FLAGS", "VALKEY_EXTRA_FLAGS");

    private static final String MEMCACHED_DEFAULT_MIB = "64";

    /** Kubernetes expands $(NAME), and a shell the other two forms. */
    private static final Pattern REFERENCE = Pattern.compile("\\$(\\(\\w+\\)|\\{\\w+}|\\w+)");

    private final JsonNode container;
    private final int memoryFactor;
    private final Map<String, String> values = new HashMap<>();

    private RuntimeSettingsReader(JsonNode container, int memoryFactor) {
        this.container = container;
        this.memoryFactor = memoryFactor;
    }

    /** Skips the values of other variables, which are most of a pod's spec. */
    private static JsonNode variable(JsonParser parser) {
        JsonNode name = MissingNode.getInstance();
        JsonNode value = name;
        JsonNode source = name;
        boolean isObject = parser.currentToken() == JsonToken.START_OBJECT;
        while (isObject && parser.nextToken() != JsonToken.END_OBJECT) {
            String field = parser.currentName();
            parser.nextToken();
            if (field.equals("name")) {
                name = WORD.read(parser);
            } else if (field.equals("value") && (name.isMissingNode() || isWanted(name.asString("")))) {
                value = TEXT.read(parser);
            } else if (field.equals("valueFrom")) {
                source = SOURCE.read(parser);
            } else {
                parser.skipChildren();
            }
        }
        parser.skipChildren();
        if (!source.has("resourceFieldRef") && !isWanted(name.asString(""))) {
            return MissingNode.getInstance();
        }
        ObjectNode variable = JsonNodeFactory.instance.objectNode().put("name", name.asString(""));
        return source.isObject() ? variable.set("valueFrom", source) : variable.put("value", value.asString(""));
    }

    private static boolean isWanted(String name) {
        for (String part : WANTED) {
            if (name.contains(part)) {
                return true;
            }
        }
        return SINGLE.containsKey(name) || REDIS_FLAGS.contains(name);
    }

    private static JsonNode join(JsonParser parser) {
        if (parser.currentToken() != JsonToken.START_ARRAY) {
            parser.skipChildren();
            return MissingNode.getInstance();
        }
        StringBuilder all = new StringBuilder();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            if (all.length() <= PodLimits.OPTIONS) {
                all.append(TEXT.read(parser).asString("")).append(' ');
            } else {
                parser.skipChildren();
            }
        }
        return JsonNodeFactory.instance.stringNode(all.toString());
    }

    /** @param container was parsed with {@link PodFields} */
    static RuntimeSettings read(JsonNode container) {
        int variables = container.path("env").size();
        if (variables > PodLimits.RUNTIME_VARIABLES
                || (variables == 0 && !container.has("command") && !container.has("args"))) {
            return RuntimeSettings.NONE;
        }
        RuntimeSettings settings = new RuntimeSettingsReader(container, 1).read();
        if (settings.equals(RuntimeSettings.NONE)) {
            return RuntimeSettings.NONE;
        }
        boolean followsLimit = container.path("env").findValue("valueFrom") != null
                && !settings.equals(new RuntimeSettingsReader(container, 2).read());
        return new RuntimeSettings(settings.environment(), settings.launch(), settings.overrides(), followsLimit);
    }

    private RuntimeSettings read() {
        Map<Option, Double> environment = new EnumMap<>(Option.class);
        StringBuilder passedOn = new StringBuilder();
        for (JsonNode variable : container.path("env")) {
            String name = text(variable, "name");
            String value = variable.has("valueFrom")
                    ? limit(variable.path("valueFrom").path("resourceFieldRef"))
                    : expand(text(variable, "value"));
            values.put(name, value);
            Option option = SINGLE.get(name);
            if (option != null) {
                environment.put(option, OptionParser.ofVariable(option, value));
            } else if (PASSED_ON.matcher(name).matches() && !READ.contains(name) && !name.equals(OVERRIDES)) {
                passedOn.append(value).append(' ');
            }
        }
        READ.forEach(name -> environment.putAll(options(name)));
        if (!options(Option.SINCE_JAVA_9.text()).isEmpty()) {
            environment.put(Option.SINCE_JAVA_9, 1.0);
        }
        List<String> command = words(expand(text(container, "command") + text(container, "args")));
        environment.putAll(ofCache(command));
        Map<Option, Double> launch = ofCommand(command);
        return new RuntimeSettings(
                Map.copyOf(environment),
                launch != null ? launch : OptionParser.ofOptions(words(passedOn.toString())),
                options(OVERRIDES),
                false);
    }

    /** A hidden value says nothing about the heap of another runtime. */
    private Map<Option, Double> options(String variable) {
        Map<Option, Double> found = new HashMap<>(OptionParser.ofOptions(words(values.getOrDefault(variable, ""))));
        found.remove(variable.equals("NODE_OPTIONS") ? Option.MAX_HEAP : Option.OLD_SPACE);
        return Map.copyOf(found);
    }

    private Map<Option, Double> ofCache(List<String> command) {
        boolean isMemcached = text(container, "image").contains("memcached")
                || command.stream().anyMatch(word -> word.endsWith("memcached"));
        // Only a command shows that no script sets another size.
        String byDefault =
                !command.isEmpty() && command.getFirst().endsWith("memcached") ? MEMCACHED_DEFAULT_MIB : HIDDEN;
        List<String> all = new ArrayList<>(List.of("-m", values.getOrDefault("MEMCACHED_CACHE_SIZE", byDefault)));
        all.addAll(command);
        REDIS_FLAGS.forEach(name -> all.addAll(words(values.getOrDefault(name, ""))));
        return CacheOptions.of(all, isMemcached);
    }

    /** Returns null if the spec does not show the runtime's arguments. */
    private @Nullable Map<Option, Double> ofCommand(List<String> words) {
        for (int i = words.size() - 1; i >= 0; i--) {
            if (OptionParser.isRuntime(words.get(i)) && i + 1 < words.size()) {
                return OptionParser.ofArguments(words.subList(i + 1, words.size()));
            }
        }
        // The image's entrypoint may be the runtime.
        Map<Option, Double> ofArgs = container.has("command") ? Map.of() : OptionParser.ofArguments(words);
        return ofArgs.values().stream().anyMatch(value -> value > 0) ? ofArgs : null;
    }

    /** The kubelet rounds up. Without a limit it gives the node's size (ExtractResourceValueByContainerNameAndNodeAllocatable). */
    private String limit(JsonNode reference) {
        String resource = text(reference, "resource");
        String of = text(reference, "containerName");
        String[] path = resource.split("\\.", 2);
        BigDecimal amount = path.length < 2
                ? null
                : QuantityReader.amount(
                        container.path("resources").path(path[0]).path(path[1]));
        BigDecimal divisor = QuantityReader.amount(reference.path("divisor"));
        if (amount == null || !(of.isEmpty() || of.equals(text(container, "name")))) {
            return HIDDEN;
        }
        return amount.multiply(BigDecimal.valueOf(resource.endsWith("memory") ? memoryFactor : 1))
                .divide(divisor == null || divisor.signum() == 0 ? BigDecimal.ONE : divisor, 0, RoundingMode.CEILING)
                .toPlainString();
    }

    /** Text beyond the limit becomes {@link OptionParser#HIDDEN}. */
    private String expand(String text) {
        StringBuilder result = new StringBuilder();
        Matcher reference = REFERENCE.matcher(text);
        int at = 0;
        while (result.length() < PodLimits.OPTIONS && reference.find()) {
            String name = reference.group().replaceAll("\\W", "");
            result.append(text, at, reference.start()).append(values.getOrDefault(name, HIDDEN));
            at = reference.end();
        }
        result.append(text, at, text.length());
        return result.length() < PodLimits.OPTIONS
                ? result.toString()
                : result.substring(0, PodLimits.OPTIONS) + HIDDEN + " " + HIDDEN;
    }

    private static List<String> words(String text) {
        List<String> words = new ArrayList<>();
        for (StringTokenizer tokens = new StringTokenizer(text, " \t\n\r\"'\\;"); tokens.hasMoreTokens(); ) {
            words.add(tokens.nextToken());
        }
        return words;
    }
}
