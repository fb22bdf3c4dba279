package io.kubepods.diagnosis.problems;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.linux.cgroup.Value;
import io.kubepods.measure.Thresholds;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.PodResources;
import io.kubepods.model.kubelet.PodText;
import io.kubepods.model.kubelet.Workload;
import io.kubepods.termination.Termination;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Builds {@link Facts} from text, for tables of verdicts. Each assignment is a path of record components. What is left out is null, empty or 0.
 * A path that starts with a component of {@link Measurements} belongs to the container "app". "container=" asks about the whole pod.
 *
 * <pre>
 * cpu.own.share=0.9, memory.limitBytes=64Mi, neighbours.0.pod=ml/job, end.cause=KILLED
 * </pre>
 */
public final class FactsText {
    public static final Instant NOW = Instant.parse("2026-03-01T10:00:00Z");

    private FactsText() {}

    /** Returns "fine", "not checked: …", or the severity and the problem in one line, without its subject. */
    public static String verdict(Check check, String facts) {
        return verdict(check, facts(check, facts, null));
    }

    /** @param spec as for {@link PodText} */
    public static String verdict(Check check, String spec, String facts) {
        return verdict(check, spec, Map.of(), facts);
    }

    /** @param status the containers by id */
    public static String verdict(Check check, String spec, Map<String, Pod.Container> status, String facts) {
        return verdict(check, facts(check, facts, pod(spec, status)));
    }

    /** Like {@link #verdict}, but returns the worst problem of the whole diagnosis, which also adapts the fix to the spec. */
    public static String diagnosed(Check check, String spec, String facts) {
        Diagnosis diagnosis = Diagnosis.of(List.of(facts(check, facts, pod(spec, Map.of()))), List.of());
        return line(diagnosis.problems().getFirst());
    }

    private static Pod pod(String spec, Map<String, Pod.Container> status) {
        Pod.Info info =
                new Pod.Info("", "", false, null, PodResources.NONE, PodText.pod(spec), false, Workload.NONE, Map.of());
        return new Pod("uid", "shop", "cart", status, info);
    }

    public static String verdict(Check check, Pod pod, String facts) {
        return verdict(check, facts(check, facts, pod));
    }

    private static String verdict(Check check, Facts facts) {
        Check.Result result = check.run(facts);
        Problem problem = result.problem();
        if (problem == null) {
            return result.notChecked() == null ? "fine" : "not checked: " + result.notChecked();
        }
        return line(problem);
    }

    public static String line(Problem problem) {
        return problem.severity() + " " + ProblemLine.of(problem);
    }

    /** Checks that the verdict has the parts between the "…" of the expected text, in this order. */
    public static void assertVerdict(String expected, String verdict) {
        String pattern = Stream.of(expected.split("…", -1)).map(Pattern::quote).collect(Collectors.joining(".*"));
        assertTrue(verdict.matches(pattern), verdict);
    }

    private static Facts facts(Check check, String text, @Nullable Pod pod) {
        Map<String, Object> values =
                values(text.replaceAll("(^|, )(cpu\\.|memory\\.|limits\\.|ioWait)", "$1running.0.$2"));
        values.put("running.0.container", "app");
        if (check.kind().scope() != Check.Scope.POD) {
            values.putIfAbsent("container", "app");
        }
        values.remove("container", "");
        if (pod != null) {
            values.put("pod", pod);
        }
        return (Facts) record(Facts.class, "", values);
    }

    /** @param text paths below {@link Termination}. "exit" stands for that of its container "app". */
    public static Termination end(String text) {
        Map<String, Object> values = values(text.replaceAll("(^|, )(exit\\.|probes\\.|watched)", "$1containers.0.$2")
                .replaceAll("(^|, )(cpu\\.|memory\\.|limits\\.|ioWait)", "$1before.0.$2"));
        for (String list : List.of("containers.0.", "before.0.")) {
            if (has(list, values)) {
                values.putIfAbsent(list + "container", "app");
            }
        }
        return (Termination) record(Termination.class, "", values);
    }

    private static Map<String, Object> values(String text) {
        Map<String, Object> values = new HashMap<>();
        Stream.of(text.split(", ", -1))
                .filter(each -> !each.isBlank())
                .map(each -> each.split("=", 2))
                .forEach(pair -> values.put(pair[0].strip(), pair[1]));
        return values;
    }

    private static boolean has(String prefix, Map<String, Object> values) {
        return values.keySet().stream().anyMatch(key -> key.startsWith(prefix));
    }

    private static Object record(Class<?> type, String prefix, Map<String, Object> values) {
        RecordComponent[] components = type.getRecordComponents();
        Object[] arguments = Stream.of(components)
                .map(each -> component(each, prefix + each.getName(), values))
                .toArray();
        assertFalse(has(prefix, values), () -> "no such component: " + values.keySet());
        try {
            return type.getDeclaredConstructor(
                            Stream.of(components).map(RecordComponent::getType).toArray(Class<?>[]::new))
                    .newInstance(arguments);
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(e);
        }
    }

    private static @Nullable Object component(RecordComponent component, String path, Map<String, Object> values) {
        Class<?> type = component.getType();
        Object given = values.remove(path);
        if (given != null) {
            return given instanceof String text ? parse(component, text) : given;
        }
        if (!has(path + ".", values) && component.getAnnotatedType().isAnnotationPresent(Nullable.class)) {
            return null;
        }
        if (type == Thresholds.class) {
            return Thresholds.DEFAULT;
        }
        if (type == BlameWords.class) {
            return BlameWords.NONE;
        }
        if (type == List.class) {
            List<Object> list = new ArrayList<>();
            while (has(path + "." + list.size() + ".", values)) {
                list.add(record(elementType(component), path + "." + list.size() + ".", values));
            }
            return list;
        }
        return type.isRecord() ? record(type, path + ".", values) : parse(component, "");
    }

    private static Class<?> elementType(RecordComponent collection) {
        return (Class<?>)
                ((java.lang.reflect.ParameterizedType) collection.getGenericType()).getActualTypeArguments()[0];
    }

    /** An instant is given in seconds before {@link #NOW}. A missing long is {@link Value#ABSENT}. */
    private static Object parse(RecordComponent component, String text) {
        Class<?> type = component.getType();
        if (type.isEnum()) {
            return constants(type)
                    .filter(each -> text.isEmpty() || each.toString().equals(text))
                    .findFirst()
                    .orElseThrow();
        }
        return switch (type.getSimpleName().toLowerCase(Locale.ROOT)) {
            case "string" -> text;
            case "boolean" -> Boolean.valueOf(text);
            case "double" -> Double.valueOf(number(text));
            case "long" -> Long.valueOf(text.isEmpty() ? Value.ABSENT : (long) number(text));
            case "int", "integer" -> Integer.valueOf((int) number(text));
            case "instant" -> NOW.minusSeconds((long) number(text));
            case "duration" -> text.isEmpty() ? Duration.ZERO : Duration.parse(text);
            case "list" ->
                Stream.of(text.split(" ", -1))
                        .map(each -> elementType(component) == Double.class ? Double.valueOf(each) : each)
                        .toList();
            case "set" ->
                constants(elementType(component))
                        .filter(each -> each.toString().equals(text))
                        .collect(Collectors.toSet());
            default -> throw new IllegalArgumentException("cannot parse a " + type);
        };
    }

    private static Stream<Object> constants(Class<?> type) {
        return Stream.of((Object[]) type.getEnumConstants());
    }

    private static double number(String text) {
        return text.isEmpty() ? 0 : Double.parseDouble(text.replace("Mi", "")) * (text.endsWith("Mi") ? 1 << 20 : 1);
    }
}
