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

    static final JsonFilter ENV = list(RuntimeSettingsReader::readVariable, PodLimits.RUNTIME_VARIABLES);

    /** Joins command or args into one text, so that a script for sh -c is later split into words like them. */
    static final JsonFilter WORDS = RuntimeSettingsReader::joinWords;

    /** The variables that the runtimes read themselves. A later one overrides an earlier one. */
    private static final List<String> RUNTIME_READS = List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "NODE_OPTIONS");

    private static final String OVERRIDES = "_JAVA_OPTIONS";

    /** Start scripts pass on variables such as JAVA_OPTS, CATALINA_OPTS and KAFKA_HEAP_OPTS. */
    private static final Pattern PASSED_ON =
            Pattern.compile("\\w*(JAVA|JVM|CATALINA|HEAP)_(OPTS|ARGS|OPTIONS|FLAGS)\\w*");

    /** Parts of the names above, and of those that options may refer to: -Xmx$(HEAP_SIZE). */
    private static final String[] WANTED_NAME_PARTS = {
        "JAVA", "JVM", "CATALINA", "NODE_OPTIONS", "HEAP", "MEM", "XMX", "RAM_", "CPU"
    };

    private static final Map<String, Option> SINGLE_OPTION_VARIABLES = Map.of(
            "GOMEMLIMIT", Option.GO_MEMORY,
            "GOMAXPROCS", Option.GO_PROCESSORS,
            "DOTNET_GCHeapHardLimit", Option.DOTNET_HEAP,
            "COMPlus_GCHeapHardLimit", Option.DOTNET_HEAP,
            "DOTNET_GCHeapHardLimitPercent", Option.DOTNET_HEAP_PERCENTAGE,
            "COMPlus_GCHeapHardLimitPercent", Option.DOTNET_HEAP_PERCENTAGE,
            "DOTNET_PROCESSOR_COUNT", Option.DOTNET_PROCESSORS);

    /** The variables that the images of Redis Stack, Valkey and Bitnami pass on as arguments. */
    private static final List<String> REDIS_FLAGS = List.of("REDIS_ARGS", "REDIS_EXTRA_FLAGS", "VALKEY_EXTRA_FLAGS");

    private static final String MEMCACHED_DEFAULT_MIB = "64";

    /** A reference to a variable. Kubernetes expands $(NAME), and a shell the two forms with braces and without. */
    private static final Pattern REFERENCE = Pattern.compile("\\$(\\(\\w+\\)|\\{\\w+}|\\w+)");

    private final JsonNode container;
    private final int memoryFactor;
    private final Map<String, String> envValues = new HashMap<>();

    private RuntimeSettingsReader(JsonNode container, int memoryFactor) {
        this.container = container;
        this.memoryFactor = memoryFactor;
    }

    /** Reads one entry of env; a missing node unless it is wanted or has a resourceFieldRef. */
    private static JsonNode readVariable(JsonParser parser) {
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
                parser.skipChildren(); // also the values of unwanted variables, which are most of a pod's spec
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
        for (String part : WANTED_NAME_PARTS) {
            if (name.contains(part)) {
                return true;
            }
        }
        return SINGLE_OPTION_VARIABLES.containsKey(name) || REDIS_FLAGS.contains(name);
    }

    private static JsonNode joinWords(JsonParser parser) {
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

    /** Reads the options of a container that was parsed with {@link PodFields}. */
    static RuntimeSettings read(JsonNode container) {
        int variables = container.path("env").size();
        if (variables > PodLimits.RUNTIME_VARIABLES
                || (variables == 0 && !container.has("command") && !container.has("args"))) {
            return RuntimeSettings.NONE;
        }
        RuntimeSettings settings = new RuntimeSettingsReader(container, /* memoryFactor= */ 1).read();
        if (settings.equals(RuntimeSettings.NONE)) {
            return RuntimeSettings.NONE;
        }
        // An option follows the memory limit if it changes when the memory amounts are doubled.
        boolean followsLimit = container.path("env").findValue("valueFrom") != null
                && !settings.equals(new RuntimeSettingsReader(container, /* memoryFactor= */ 2).read());
        return new RuntimeSettings(settings.environment(), settings.launch(), settings.overrides(), followsLimit);
    }

    private RuntimeSettings read() {
        Map<Option, Double> environment = new EnumMap<>(Option.class);
        StringBuilder passedOn = new StringBuilder();
        for (JsonNode variable : container.path("env")) {
            String name = text(variable, "name");
            String value = variable.has("valueFrom")
                    ? resourceValue(variable.path("valueFrom").path("resourceFieldRef"))
                    : expandVariables(text(variable, "value"));
            envValues.put(name, value);
            Option option = SINGLE_OPTION_VARIABLES.get(name);
            if (option != null) {
                environment.put(option, OptionParser.ofVariable(option, value));
            } else if (PASSED_ON.matcher(name).matches() && !RUNTIME_READS.contains(name) && !name.equals(OVERRIDES)) {
                passedOn.append(value).append(' ');
            }
        }
        RUNTIME_READS.forEach(name -> environment.putAll(optionsInVariable(name)));
        if (!optionsInVariable(Option.SINCE_JAVA_9.text()).isEmpty()) {
            environment.put(Option.SINCE_JAVA_9, 1.0);
        }
        List<String> command = words(expandVariables(text(container, "command") + text(container, "args")));
        environment.putAll(cacheOptions(command));
        Map<Option, Double> launch = commandOptions(command);
        return new RuntimeSettings(
                Map.copyOf(environment),
                launch != null ? launch : OptionParser.ofOptions(words(passedOn.toString())),
                optionsInVariable(OVERRIDES),
                /* followsLimit= */ false);
    }

    private Map<Option, Double> optionsInVariable(String variable) {
        Map<Option, Double> found = new HashMap<>(OptionParser.ofOptions(words(envValues.getOrDefault(variable, ""))));
        // A hidden value, such as a Secret's, says nothing about the heap of another runtime.
        found.remove(variable.equals("NODE_OPTIONS") ? Option.MAX_HEAP : Option.OLD_SPACE);
        return Map.copyOf(found);
    }

    /** Returns the options that set the size of a cache such as Memcached or Redis. */
    private Map<Option, Double> cacheOptions(List<String> command) {
        boolean isMemcached = text(container, "image").contains("memcached")
                || command.stream().anyMatch(word -> word.endsWith("memcached"));
        // Only a command shows that no script sets another size.
        String defaultMib =
                !command.isEmpty() && command.getFirst().endsWith("memcached") ? MEMCACHED_DEFAULT_MIB : HIDDEN;
        List<String> all = new ArrayList<>(List.of("-m", envValues.getOrDefault("MEMCACHED_CACHE_SIZE", defaultMib)));
        all.addAll(command);
        REDIS_FLAGS.forEach(name -> all.addAll(words(envValues.getOrDefault(name, ""))));
        return CacheOptions.of(all, isMemcached);
    }

    /** Returns the options in the runtime's arguments; null if the spec does not show these arguments. */
    private @Nullable Map<Option, Double> commandOptions(List<String> words) {
        for (int i = words.size() - 1; i >= 0; i--) {
            if (OptionParser.isRuntime(words.get(i)) && i + 1 < words.size()) {
                return OptionParser.ofArguments(words.subList(i + 1, words.size()));
            }
        }
        // The image's entrypoint may be the runtime.
        Map<Option, Double> ofArgs = container.has("command") ? Map.of() : OptionParser.ofArguments(words);
        return ofArgs.values().stream().anyMatch(value -> value > 0) ? ofArgs : null;
    }

    /**
     * Returns the value of a resourceFieldRef, rounded up as by the kubelet: 1Gi with the divisor 1Mi gives 1024.
     * Returns HIDDEN for another container's resource, and for a missing amount. Without a limit, the kubelet gives the
     * node's size (ExtractResourceValueByContainerNameAndNodeAllocatable).
     */
    private String resourceValue(JsonNode reference) {
        String resource = text(reference, "resource");
        String containerName = text(reference, "containerName");
        String[] path = resource.split("\\.", 2);
        BigDecimal amount = path.length < 2
                ? null
                : QuantityReader.amount(
                        container.path("resources").path(path[0]).path(path[1]));
        BigDecimal divisor = QuantityReader.amount(reference.path("divisor"));
        if (amount == null || !(containerName.isEmpty() || containerName.equals(text(container, "name")))) {
            return HIDDEN;
        }
        return amount.multiply(BigDecimal.valueOf(resource.endsWith("memory") ? memoryFactor : 1))
                .divide(divisor == null || divisor.signum() == 0 ? BigDecimal.ONE : divisor, 0, RoundingMode.CEILING)
                .toPlainString();
    }

    /** Expands variables. Unknown values and text beyond the limit become {@link OptionParser#HIDDEN}. */
    private String expandVariables(String text) {
        StringBuilder result = new StringBuilder();
        Matcher reference = REFERENCE.matcher(text);
        int at = 0;
        while (result.length() < PodLimits.OPTIONS && reference.find()) {
            String name = reference.group().replaceAll("\\W", "");
            result.append(text, at, reference.start()).append(envValues.getOrDefault(name, HIDDEN));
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
