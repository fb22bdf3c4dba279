package io.kubepods.agent.view;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.kubepods.advice.ResourceSetting;
import io.kubepods.agent.text.SafeText;
import io.kubepods.audit.Audit;
import io.kubepods.audit.EnforcedFile;
import io.kubepods.audit.Finding;
import io.kubepods.history.Growth;
import io.kubepods.kubelet.Resize;
import io.kubepods.oom.OomCause;
import io.kubepods.report.IncidentReport;
import io.kubepods.report.PodReport;
import io.kubepods.report.Reason;
import io.kubepods.report.TerminationReport;
import io.kubepods.termination.TerminationCause;
import java.io.OutputStream;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.dataformat.yaml.YAMLMapper;
import tools.jackson.dataformat.yaml.YAMLWriteFeature;

/** Writes reports as JSON and reads them back. Unknown values are left out, and reasons are sentences. */
public final class ReportJson {
    private static final JsonMapper MAPPER = JsonMapper.builder()
            .disable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
            .disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
            .disable(StreamWriteFeature.AUTO_CLOSE_TARGET)
            .enable(MapperFeature.INFER_RECORD_GETTERS_FROM_COMPONENTS_ONLY)
            .changeDefaultPropertyInclusion(all -> all.withValueInclusion(Include.NON_NULL))
            .withConfigOverride(
                    List.class, lists -> lists.setNullHandling(JsonSetter.Value.forValueNulls(Nulls.AS_EMPTY)))
            .addMixIn(PodReport.class, PodFields.class)
            .addMixIn(PodReport.Qos.class, QosFields.class)
            .addMixIn(IncidentReport.class, DroppedField.class)
            .addMixIn(TerminationReport.class, DroppedField.class)
            .addModule(strings())
            .build();

    interface PodFields {
        @JsonInclude(Include.NON_EMPTY)
        List<?> limits();

        @JsonInclude(Include.NON_EMPTY)
        List<?> refused();

        @JsonInclude(Include.NON_EMPTY)
        List<?> ooms();

        @JsonInclude(Include.NON_EMPTY)
        List<?> restarts();
    }

    interface DroppedField {
        @JsonInclude(Include.NON_EMPTY)
        List<?> dropped();
    }

    interface QosFields {
        @JsonProperty("class")
        String computed();
    }

    private ReportJson() {}

    public static void write(Record report, OutputStream out) {
        MAPPER.writeValue(out, report);
    }

    public static String indented(Record report) {
        return forTerminal(MAPPER.writerWithDefaultPrettyPrinter().writeValueAsString(report));
    }

    public static String yaml(Record report) {
        YAMLMapper yaml = YAMLMapper.builder()
                .disable(YAMLWriteFeature.SPLIT_LINES, YAMLWriteFeature.WRITE_DOC_START_MARKER)
                .build();
        return forTerminal(yaml.writeValueAsString(MAPPER.convertValue(report, Object.class)));
    }

    /** Escapes the control characters that JSON and YAML allow in quoted strings. */
    private static String forTerminal(String text) {
        return text.lines()
                .map(line -> SafeText.UNSAFE
                        .matcher(line)
                        .replaceAll(found -> found.group()
                                .chars()
                                .mapToObj("\\\\u%04x"::formatted)
                                .collect(Collectors.joining())))
                .collect(Collectors.joining("\n"));
    }

    /** Ignores unknown fields. Throws a {@code JacksonException} if the text is not such a report. */
    public static <T extends Record> T read(String json, Class<T> type) {
        return MAPPER.readValue(json, type);
    }

    private static String label(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }

    private static SimpleModule strings() {
        SimpleModule module = new SimpleModule();
        asString(module, Reason.class, Sentences::of, text -> Optional.of(new Reason.Quoted<>(text)));
        asLabel(module, EnforcedFile.class, EnforcedFile::fileName);
        asLabel(module, Finding.class, Finding::label);
        asLabel(module, OomCause.class, OomCause::label);
        asLabel(module, TerminationCause.class, TerminationCause::label);
        asLabel(module, Growth.Shape.class, ReportJson::label);
        asLabel(module, Resize.class, ReportJson::label);
        asLabel(module, Audit.Verdict.class, ReportJson::label);
        asLabel(module, ResourceSetting.Change.class, ReportJson::label);
        return module;
    }

    private static <T extends Enum<T>> void asLabel(SimpleModule module, Class<T> type, Function<T, String> label) {
        Map<String, T> byLabel = EnumSet.allOf(type).stream().collect(Collectors.toMap(label, value -> value));
        asString(module, type, label, text -> Optional.ofNullable(byLabel.get(text)));
    }

    private static <T> void asString(
            SimpleModule module, Class<T> type, Function<T, String> format, Function<String, Optional<T>> parse) {
        module.addSerializer(type, new ValueSerializer<T>() {
            @Override
            public void serialize(T value, JsonGenerator out, SerializationContext context) {
                out.writeString(format.apply(value));
            }
        });
        module.addDeserializer(type, new ValueDeserializer<T>() {
            @Override
            public T deserialize(JsonParser in, DeserializationContext context) {
                String text = context.readValue(in, String.class);
                return parse.apply(text).orElseThrow(() -> context.weirdStringException(text, type, "unknown value"));
            }
        });
    }
}
