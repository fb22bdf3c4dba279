package io.kubepods.agent.kubernetes.kube;

import java.io.IOException;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.nodes.Tag;
import org.snakeyaml.engine.v2.resolver.ScalarResolver;
import org.snakeyaml.engine.v2.schema.CoreSchema;
import org.snakeyaml.engine.v2.schema.JsonSchema;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLAnchorReplayingFactory;
import tools.jackson.dataformat.yaml.YAMLFactory;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** Jackson's YAML, with the settings that all our files need. */
public final class Yaml {
    /** Settings without a size limit, which callers set. With the default buffer of 1,024 chars, 4 MiB take seconds. */
    private static final LoadSettings SETTINGS = LoadSettings.builder()
            .setSchema(new KubectlSchema())
            .setBufferSize(64 << 10)
            .setCodePointLimit(Integer.MAX_VALUE)
            .build();

    /** Resolves aliases, which the plain factory reads as names. As in kubectl, only the first document counts. */
    public static final YAMLMapper MAPPER = YAMLMapper.builder(new YAMLAnchorReplayingFactory(YAMLFactory.builder()
                    .loadSettings(SETTINGS)
                    .streamReadConstraints(KubernetesJson.CONSTRAINTS)
                    .build()))
            .disable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    /** The JSON schema, plus the null ~. The core schema would turn the name 0123 into 83. */
    private static final class KubectlSchema extends JsonSchema {
        private final ScalarResolver core = new CoreSchema().getScalarResolver();

        @Override
        public ScalarResolver getScalarResolver() {
            return this::resolve;
        }

        private Tag resolve(String value, Boolean isPlain) {
            if (Tag.NULL.equals(core.resolve(value, isPlain))) {
                return Tag.NULL;
            }
            Tag tag = super.getScalarResolver().resolve(value, isPlain);
            return Tag.FLOAT.equals(tag) && !isFinite(value) ? Tag.STR : tag;
        }

        /** Returns false for 12e4567, for example. That is no number for Go, so kubectl does not quote this text. */
        private static boolean isFinite(String number) {
            return !number.endsWith(".inf") && !number.endsWith(".nan") && Double.isFinite(Double.parseDouble(number));
        }
    }

    private Yaml() {}

    /** Returns true for "true", and for the words of YAML 1.1 that Go also reads as true. */
    public static boolean isTrue(String value) {
        return value.matches("(?i)true|yes|on|y");
    }

    /** Parses a YAML text. Returns a missing node if the text has no content. */
    static JsonNode read(String text) throws IOException {
        try {
            return MAPPER.readTree(text);
        } catch (JacksonException e) {
            throw new IOException(problem(e));
        }
    }

    /** Returns the line and the cause. The library's own message would quote the file, which may have secrets. */
    public static String problem(JacksonException e) {
        if (e.getCause() instanceof MarkedYamlEngineException yaml) {
            return "line "
                    + yaml.getProblemMark().map(mark -> mark.getLine() + 1).orElse(1) + ": " + yaml.getProblem();
        }
        return (e.getLocation() == null ? "" : "line " + e.getLocation().getLineNr() + ": ") + ErrorMessages.of(e);
    }
}
