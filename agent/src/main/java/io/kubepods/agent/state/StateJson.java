package io.kubepods.agent.state;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.kubepods.measure.history.Growth;
import io.kubepods.model.Code;
import java.io.IOException;
import java.io.Serial;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.AnnotatedParameter;
import tools.jackson.databind.introspect.JacksonAnnotationIntrospector;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;

/** Maps the records of the state file by their components. Unknown fields are ignored, and only {@link Nullable} ones may be missing. */
final class StateJson extends JacksonAnnotationIntrospector {
    static final JsonMapper MAPPER = JsonMapper.builder()
            .annotationIntrospector(new StateJson())
            .enable(MapperFeature.INFER_RECORD_GETTERS_FROM_COMPONENTS_ONLY)
            .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
            .addModule(growthShapeModule())
            .build();

    private static final long MAX_BYTES = 64 << 20;

    @Serial
    private static final long serialVersionUID = 1;

    private StateJson() {}

    static byte[] read(Path file) throws IOException {
        checkSize(Files.size(file));
        return Files.readAllBytes(file);
    }

    /** Refuses a file whose tree would not fit into the heap. Real files take a few megabytes at most. */
    static void checkSize(long bytes) throws IOException {
        long maxBytes = Math.min(MAX_BYTES, Runtime.getRuntime().maxMemory() / 8);
        if (bytes > maxBytes) {
            throw new IOException("it has more than " + (maxBytes >> 20) + " MiB");
        }
    }

    /** Stores a {@link Code} as the name of its constant. The only codes in the file are shapes of memory growth. */
    private static SimpleModule growthShapeModule() {
        return new SimpleModule()
                .addSerializer(Code.class, new ValueSerializer<Object>() {
                    @Override
                    public void serialize(Object shape, JsonGenerator out, SerializationContext context) {
                        out.writeString(shape.toString().toUpperCase(Locale.ROOT));
                    }
                })
                .addDeserializer(Code.class, new ValueDeserializer<Code<?>>() {
                    @Override
                    public Code<?> deserialize(JsonParser in, DeserializationContext context) {
                        return Code.of(context.readValue(in, Growth.Shape.class));
                    }
                });
    }

    @Override
    public Boolean hasRequiredMarker(MapperConfig<?> config, AnnotatedMember member) {
        return isRequired(member);
    }

    @Override
    public JsonSetter.Value findSetterInfo(MapperConfig<?> config, Annotated member) {
        return JsonSetter.Value.construct(isRequired(member) ? Nulls.FAIL : Nulls.DEFAULT, Nulls.FAIL);
    }

    /** Returns true for the constructor parameter of a record component that is not {@link Nullable}. */
    private static boolean isRequired(Annotated member) {
        return member instanceof AnnotatedParameter parameter
                && parameter.getDeclaringClass().isRecord()
                && !parameter
                        .getDeclaringClass()
                        .getRecordComponents()[parameter.getIndex()]
                        .getAnnotatedType()
                        .isAnnotationPresent(Nullable.class);
    }
}
