package io.kubepods.agent.contract;

import io.kubepods.agent.view.ReportJson;
import io.kubepods.diagnosis.problems.Edit;
import io.kubepods.diagnosis.problems.Raise;
import io.kubepods.diagnosis.problems.Step;
import io.kubepods.model.Code;
import java.lang.reflect.Constructor;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Offers every field that a report can have, however rare, by writing reports in which all components are set. */
final class DeclaredJson {
    private static final Map<Class<?>, Object> VALUES = Map.ofEntries(
            Map.entry(String.class, "*"),
            Map.entry(int.class, 1),
            Map.entry(Integer.class, 1),
            Map.entry(long.class, 1L),
            Map.entry(Long.class, 1L),
            Map.entry(double.class, 1.0),
            Map.entry(Double.class, 1.0),
            Map.entry(Number.class, 1),
            Map.entry(boolean.class, true),
            Map.entry(Boolean.class, true),
            Map.entry(int[].class, new int[] {1}),
            Map.entry(long[].class, new long[] {1}),
            Map.entry(Duration.class, Duration.ZERO),
            Map.entry(Instant.class, Instant.EPOCH),
            Map.entry(JsonNode.class, JsonMapper.shared().createObjectNode()));

    /** The value that each enum has in the current report. */
    private int choice;

    private int choices = 1;

    /** The records that are being filled. */
    private final List<Type> open = new ArrayList<>();

    private DeclaredJson() {}

    /** @param name begins each entry */
    static void offer(Contract to, String name, Class<? extends Record> report) throws ReflectiveOperationException {
        for (DeclaredJson all = new DeclaredJson(); all.choice < all.choices; all.choice++) {
            JsonNode json = JsonMapper.shared().readTree(ReportJson.indented((Record) all.sample(report)));
            // Only the values of enums begin with a letter.
            new JsonFields(to, Set.of(), (_, text) -> text.matches("[a-zA-Z].*")).read(name, json);
        }
    }

    private Object sample(Type type) throws ReflectiveOperationException {
        Type[] arguments = type instanceof ParameterizedType generic ? generic.getActualTypeArguments() : new Type[0];
        Class<?> raw = (Class<?>) (type instanceof ParameterizedType generic ? generic.getRawType() : type);
        if (VALUES.containsKey(raw)) {
            return VALUES.get(raw);
        } else if (raw == List.class) {
            // A problem contains problems. One level of them shows all fields.
            return Collections.frequency(open, arguments[0]) > 1 ? List.of() : List.of(sample(arguments[0]));
        } else if (raw == Step.class) {
            return Raise.of("*")
                    .when((Raise.When) sample(Raise.When.class))
                    .with(List.of(new Edit("*", "*", "*", "*")), (Raise.Source) sample(Raise.Source.class));
        } else if (raw == Set.class) {
            return Set.of(sample(arguments[0]));
        } else if (raw == Map.class) {
            return Map.of(sample(arguments[0]), sample(arguments[1]));
        } else if (raw == Code.class) {
            return Code.class.getMethod("of", Enum.class).invoke(null, sample(arguments[0]));
        } else if (raw.isEnum()) {
            Object[] values = raw.getEnumConstants();
            choices = Math.max(choices, values.length);
            return values[choice % values.length];
        } else if (!raw.isRecord()) {
            throw new IllegalArgumentException("Add a value for " + raw + " to DeclaredJson.VALUES.");
        }
        RecordComponent[] components = raw.getRecordComponents();
        Object[] values = new Object[components.length];
        open.add(raw);
        for (int i = 0; i < values.length; i++) {
            // An explanation contains that of a Service, which has no further one.
            values[i] = open.contains(components[i].getType())
                            && components[i].getAnnotatedType().isAnnotationPresent(Nullable.class)
                    ? null
                    : sample(components[i].getGenericType());
        }
        open.remove(raw);
        Constructor<?> constructor = raw.getDeclaredConstructor(
                Stream.of(components).map(RecordComponent::getType).toArray(Class<?>[]::new));
        constructor.setAccessible(true);
        return constructor.newInstance(values);
    }
}
