package io.kubepods.agent.kubernetes.kube;

import java.io.Writer;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads the wanted parts of a JSON value into a small tree, and skips the others. The tree's size is bounded.
 *
 * <p>A text, list or map that is too long keeps one character or entry more than its limit. This shows that
 * it was cut. For example, {@code value(3)} reads "abcdef" as "abc…", and {@code list(filter, 0)} keeps one object.
 */
@FunctionalInterface
public interface JsonFilter {
    /** Reads the value that starts at the parser's current token. Returns a missing node for a value of another type. */
    JsonNode read(JsonParser parser);

    /** The filter for a field of this object; null if the field is skipped. */
    default @Nullable JsonFilter field(String name) {
        return null;
    }

    /** Returns a filter for a text, number, boolean or null. A list or object becomes an empty text. */
    static JsonFilter value(int maxLength) {
        return parser -> Values.read(parser, maxLength);
    }

    static JsonFilter list(JsonFilter element, int max) {
        return list(element, max, _ -> true);
    }

    /** Returns a filter for a list of objects. Only the wanted objects are kept, and count towards {@code max}. */
    static JsonFilter list(JsonFilter element, int max, Predicate<JsonNode> isWanted) {
        return parser -> {
            if (parser.currentToken() != JsonToken.START_ARRAY) {
                return skip(parser);
            }
            ArrayNode list = JsonNodeFactory.instance.arrayNode();
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                JsonNode each = list.size() > max ? skip(parser) : element.read(parser);
                if (each.isObject() && isWanted.test(each)) {
                    list.add(each);
                }
            }
            return list;
        };
    }

    /** Returns a filter for an object that keeps no fields. Add fields with {@link Fields#with}. */
    static Fields object() {
        return new Fields(Map.of(), _ -> false, JsonFilter::skip, 0);
    }

    private static JsonNode skip(JsonParser parser) {
        parser.skipChildren();
        return MissingNode.getInstance();
    }

    /** A filter for an object. It keeps the named fields, and a limited number of others whose names pass a test. */
    record Fields(Map<String, JsonFilter> named, Predicate<String> isOther, JsonFilter other, int maxOthers)
            implements JsonFilter {
        public Fields with(JsonFilter filter, String... names) {
            Map<String, JsonFilter> all = new HashMap<>(named);
            for (String name : names) {
                all.put(name, filter);
            }
            return new Fields(all, isOther, other, maxOthers);
        }

        /** Returns a copy that also keeps other fields. {@code isWanted} must limit the length of their names, too. */
        public Fields withOthers(JsonFilter filter, int max, Predicate<String> isWanted) {
            return new Fields(named, isWanted, filter, max);
        }

        @Override
        public @Nullable JsonFilter field(String name) {
            return named.get(name);
        }

        @Override
        public JsonNode read(JsonParser parser) {
            if (parser.currentToken() != JsonToken.START_OBJECT) {
                return skip(parser);
            }
            ObjectNode object = JsonNodeFactory.instance.objectNode();
            int others = 0;
            while (parser.nextToken() != JsonToken.END_OBJECT) {
                String name = parser.currentName();
                JsonFilter filter = named.get(name);
                if (filter == null && others <= maxOthers && isOther.test(name)) {
                    filter = other;
                    others++;
                }
                parser.nextToken();
                JsonNode value = filter == null ? skip(parser) : filter.read(parser);
                if (!value.isMissingNode()) {
                    object.set(name, value);
                }
            }
            return object;
        }
    }

    /** Reads values that are neither lists nor objects. */
    final class Values {
        /** So many digits fit into a long. Longer numbers are kept as text, because parsing them takes quadratic time. */
        private static final int MAX_DIGITS = 18;

        private Values() {}

        private static JsonNode read(JsonParser parser, int maxLength) {
            JsonNodeFactory nodes = JsonNodeFactory.instance;
            JsonToken token = parser.currentToken();
            if (token.isStructStart()) {
                parser.skipChildren();
                return nodes.stringNode("");
            }
            if (token == JsonToken.VALUE_NULL) {
                return nodes.nullNode();
            }
            if (token.isBoolean()) {
                return nodes.booleanNode(token == JsonToken.VALUE_TRUE);
            }
            int length = parser.getStringLength();
            if (token == JsonToken.VALUE_NUMBER_INT && length <= MAX_DIGITS) {
                long number = parser.getLongValue();
                return number == (int) number ? nodes.numberNode((int) number) : nodes.numberNode(number);
            }
            return nodes.stringNode(length <= maxLength ? parser.getString() : truncated(parser, maxLength));
        }

        /** Returns the start of the text and "…". Copies only the start, because the whole text may have megabytes. */
        private static String truncated(JsonParser parser, int length) {
            StringBuilder start = new StringBuilder();
            parser.getString(new Writer() {
                @Override
                public void write(char[] text, int offset, int count) {
                    start.append(text, offset, Math.min(count, length - start.length()));
                }

                @Override
                public void write(String text, int offset, int count) {
                    start.append(text, offset, offset + Math.min(count, length - start.length()));
                }

                @Override
                public void flush() {}

                @Override
                public void close() {}
            });
            return start.append('…').toString();
        }
    }
}
