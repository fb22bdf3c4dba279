package io.kubepods.agent.server.http;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The client's preferences in the headers Accept and Accept-Encoding (RFC 9110 §12.5). Malformed elements are ignored.
 */
final class Accept {
    /** @param kind in lower case, as in {@code text/plain}, {@code text/*} or {@code gzip} */
    private record Range(String kind, Map<String, String> parameters, double quality) {
        /** How exactly it matches an offer: higher is more exact, -1 does not match. */
        private int fit(Range offered) {
            boolean isAny = kind.equals("*/*") || kind.equals("*");
            boolean isAnyOfType = kind.endsWith("/*") && offered.kind.startsWith(kind.substring(0, kind.length() - 1));
            if (!isAny && !isAnyOfType && !kind.equals(offered.kind)) {
                return -1;
            }
            int fit = isAny ? 0 : isAnyOfType ? 1 : 2;
            for (Map.Entry<String, String> parameter : parameters.entrySet()) {
                String own = offered.parameters.get(parameter.getKey());
                if (own != null) { // parameters missing in the offer match any value
                    if (!own.equalsIgnoreCase(parameter.getValue())) {
                        return -1;
                    }
                    fit++;
                }
            }
            return fit;
        }
    }

    /** Matches no offer. */
    private static final Range MALFORMED = new Range("", Map.of(), 0);

    private final List<Range> ranges = new ArrayList<>();

    private Accept(String field) {
        for (String element : field.split(",", -1)) {
            ranges.add(range(element));
        }
    }

    /** Returns the media type that the client prefers. If it prefers several equally or accepts none, returns the first. */
    static String choose(String field, List<String> offered) {
        Accept accept = new Accept(field);
        String best = offered.get(0);
        double most = 0;
        for (String offer : offered) {
            double quality = accept.quality(offer, 0);
            if (quality > most) {
                best = offer;
                most = quality;
            }
        }
        return best;
    }

    /** True if the client accepts gzip, and does not prefer an uncompressed body. */
    static boolean gzip(String field) {
        Accept accept = new Accept(field);
        double gzip = accept.quality("gzip", accept.quality("x-gzip", 0));
        return gzip > 0 && gzip >= accept.quality("identity", 0);
    }

    private double quality(String offer, double otherwise) {
        Range offered = range(offer);
        double quality = otherwise;
        int best = -1;
        for (Range range : ranges) {
            int fit = range.fit(offered);
            if (fit > best) {
                best = fit;
                quality = range.quality;
            }
        }
        return quality;
    }

    private static Range range(String element) {
        String[] parts = element.split(";", -1);
        String kind = parts[0].strip().toLowerCase(Locale.ROOT);
        Map<String, String> parameters = new HashMap<>();
        double quality = 1;
        for (int i = 1; i < parts.length; i++) {
            int equals = parts[i].indexOf('=');
            String name = parts[i].substring(0, Math.max(equals, 0)).strip().toLowerCase(Locale.ROOT);
            String value = parts[i].substring(equals + 1).strip().replace("\"", "");
            if (!name.equals("q")) {
                parameters.put(name, value);
            } else if (value.matches("0(\\.[0-9]{0,3})?|1(\\.0{0,3})?")) {
                quality = Double.parseDouble(value);
            } else {
                return MALFORMED;
            }
        }
        return new Range(kind, parameters, quality);
    }
}
