package io.kubepods.agent.kubernetes.pods;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;

import io.kubepods.agent.kubernetes.kube.ErrorMessages;
import io.kubepods.agent.kubernetes.kube.JsonFilter;
import io.kubepods.agent.kubernetes.kube.KubernetesJson;
import io.kubepods.agent.kubernetes.kube.TextFile;
import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.FilterReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.core.util.JsonParserDelegate;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLFactory;
import tools.jackson.dataformat.yaml.YAMLParser;

/**
 * Reads a pods file one object after the other, because the file may be larger than the heap. It contains lists, arrays and
 * single objects in JSON or YAML, and may be compressed. The kubelet's {@code /pods} is such a list too.
 */
final class PodsFileParser {
    private static final String NO_PODS = "it is not a list of pods, as `kubectl get pods -A -o json` prints it";
    private static final int MAX_START = 16 << 10;

    /** Empty lines, and what kubectl writes to stderr, which people redirect to the same file. */
    private static final Pattern BEFORE_CONTENT =
            Pattern.compile("\uFEFF?(?:\\s*\\n|(?:Warning: |Flag --|[IWEF]\\d{4} \\d\\d:)[^\\n]*\\n)*+");

    private static final Pattern JSON = Pattern.compile("\\s*+(?:\\{\\s*+[\"}]|\\[\\s*+[{\\]])");

    /** Reading one value of YAML takes many times its size. A pod in etcd has up to 1.5 MiB; a heap of 80 MiB allows 1.9. */
    private static final int MAX_VALUE =
            (int) Math.min(8 << 20, Runtime.getRuntime().maxMemory() / 40);

    private final JsonFilter fields;
    private final BiConsumer<JsonNode, String> objects;
    private int linesBefore;
    private boolean hasList;
    private boolean isPage;
    private boolean hasOthers;
    private boolean hasPods;
    private boolean hasUids;

    private PodsFileParser(JsonFilter fields, BiConsumer<JsonNode, String> objects) {
        this.fields = fields;
        this.objects = objects;
    }

    /** @param objects gets each object of the file, and its kind */
    static void parse(InputStream file, JsonFilter fields, BiConsumer<JsonNode, String> objects) throws IOException {
        PodsFileParser parser = new PodsFileParser(fields, objects);
        try {
            parser.read(new BufferedReader(decode(file), MAX_START));
        } catch (IOException | UncheckedIOException e) {
            IOException problem = e instanceof UncheckedIOException unchecked ? unchecked.getCause() : (IOException) e;
            throw problem instanceof EOFException || problem instanceof ZipException
                    ? new IOException("its gzip data is cut off or damaged. Compress the file again")
                    : problem;
        } catch (RuntimeException | StackOverflowError e) {
            throw new IOException("it is not valid JSON or YAML: " + parser.problem(e), e);
        }
        parser.check();
    }

    private String problem(Throwable e) {
        String problem = e.getCause() instanceof MarkedYamlEngineException yaml
                ? yaml.getProblem()
                : ErrorMessages.of(e).replaceFirst(" \\((start marker|for \\w+ starting) .*", "");
        return e instanceof StreamReadException at && at.getLocation() != null
                ? problem + " (line " + (linesBefore + at.getLocation().getLineNr()) + ")"
                : problem;
    }

    /** Decompresses the file, and finds out its encoding. PowerShell writes UTF-16. */
    private static Reader decode(InputStream file) throws IOException {
        BufferedInputStream in = new BufferedInputStream(file);
        in.mark(2);
        byte[] start = Arrays.copyOf(in.readNBytes(2), 2);
        in.reset();
        return start[0] == 0x1f && start[1] == (byte) 0x8b
                ? decode(new GZIPInputStream(in))
                : new InputStreamReader(in, TextFile.charset(start[0], start[1]));
    }

    private void read(BufferedReader in) throws IOException {
        char[] start = new char[MAX_START];
        in.mark(MAX_START);
        String text = new String(start, 0, Math.max(0, in.read(start)));
        in.reset();
        Matcher before = BEFORE_CONTENT.matcher(text);
        int begin = before.lookingAt() ? before.end() : 0;
        in.skip(begin);
        linesBefore =
                (int) text.substring(0, begin).chars().filter(c -> c == '\n').count();
        boolean isJson = JSON.matcher(text.substring(begin)).lookingAt();
        LimitedReader limited = new LimitedReader(in);
        try (JsonParser parser = new CheckedParser(isJson ? KubernetesJson.parser(limited) : yaml(limited), limited)) {
            String defaultKind = "";
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                switch (token) {
                    case START_ARRAY -> {
                        hasList = true;
                        defaultKind = "Pod";
                    }
                    case START_OBJECT ->
                        addListOrObject(KubernetesJson.readObject(parser, fields, this::addItem), defaultKind);
                    case VALUE_NULL, END_ARRAY -> {}
                    default -> throw new IOException(NO_PODS);
                }
            }
        }
    }

    private static JsonParser yaml(Reader in) {
        // Whenever the parser's buffer is empty, it copies what it has read of the current value. With the default
        // buffer of 1,024 characters, a value of 4 MiB took seconds.
        LoadSettings settings = LoadSettings.builder()
                .setBufferSize(64 << 10)
                .setCodePointLimit(Integer.MAX_VALUE)
                .build();
        return YAMLFactory.builder()
                .loadSettings(settings)
                .streamReadConstraints(KubernetesJson.CONSTRAINTS)
                .build()
                .createParser(ObjectReadContext.empty(), in);
    }

    private void addListOrObject(JsonNode object, String defaultKind) throws IOException {
        String kind = text(object, "kind");
        if (kind.equals("List") || kind.equals("PodList")) {
            hasList = true;
            isPage = !text(object.path("metadata"), "continue").isEmpty();
        } else if (kind.isEmpty() && object.path("items").isArray()) {
            throw new IOException("its list has no kind, which kubectl writes at the end, so the file may be cut off");
        } else {
            add(object, kind.isEmpty() ? defaultKind : kind);
        }
    }

    /** The API omits the kind of objects in a list. */
    private void addItem(JsonNode item, String listKind) {
        String kind = listKind.replaceFirst("List$", "");
        add(item, item.path("kind").asString(kind.isEmpty() ? "Pod" : kind));
    }

    private void add(JsonNode object, String kind) {
        boolean isPod = kind.equals("Pod");
        hasPods |= isPod;
        hasOthers |= !isPod;
        hasUids |= isPod && !text(object.path("metadata"), "uid").isEmpty();
        objects.accept(object, kind);
    }

    private void check() throws IOException {
        if (isPage) {
            throw new IOException("it is one page of a longer list. `kubectl get pods -A -o json` writes all pages");
        }
        if (!hasPods && !hasOthers && !hasList) {
            throw new IOException("it is empty");
        }
        if (!hasPods && hasOthers) {
            throw new IOException(NO_PODS);
        }
        if (hasPods && !hasUids) {
            throw new IOException("its pods have no uid, as in a manifest. `kubectl get pods -A -o json` writes it");
        }
    }

    /** Ends the parser before a value fills the heap. */
    private static final class LimitedReader extends FilterReader {
        private int left = MAX_VALUE;

        LimitedReader(Reader in) {
            super(in);
        }

        void startValue() {
            left = MAX_VALUE;
        }

        @Override
        public int read(char[] buffer, int offset, int length) {
            try {
                int count = super.read(buffer, offset, length);
                left -= count;
                if (left < 0) {
                    throw new IOException("one value has more than " + (MAX_VALUE >> 10)
                            + " KiB, which is too large for the heap. Increase -Xmx");
                }
                return count;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** Limits each value. Rejects YAML aliases, which Jackson reads as text. */
    private static final class CheckedParser extends JsonParserDelegate {
        private final LimitedReader in;

        CheckedParser(JsonParser parser, LimitedReader in) {
            super(parser);
            this.in = in;
        }

        @Override
        public JsonParser skipChildren() {
            for (int depth = currentToken().isStructStart() ? 1 : 0; depth > 0; ) {
                JsonToken token = nextToken();
                depth += token.isStructStart() ? 1 : token.isStructEnd() ? -1 : 0;
            }
            return this;
        }

        @Override
        public JsonToken nextToken() {
            in.startValue();
            JsonToken token = super.nextToken();
            if (delegate instanceof YAMLParser yaml && yaml.isCurrentAlias()) {
                throw new UncheckedIOException(new IOException(
                        "it has the YAML alias *" + getString() + ", which is not supported. Use JSON"));
            }
            return token;
        }
    }
}
