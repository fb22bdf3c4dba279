package io.kubepods.model.runtime;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Takes the numbers from a runtime's options. Sizes are in bytes. NaN stands for an option that is set to an unknown value. */
public final class OptionParser {
    /** Stands for text that cannot be seen, such as the value of a Secret. */
    public static final String HIDDEN = "?";

    private static final Pattern SIZE = Pattern.compile("(\\d{1,18})(?:([kmgt])(?:ib)?|b)?");
    private static final Pattern NUMBER = Pattern.compile("\\d{1,9}(\\.\\d{0,9})?");
    private static final Pattern HEX = Pattern.compile("(?:0[xX])?(\\p{XDigit}{1,15})");
    private static final Pattern COLLECTOR =
            Pattern.compile("-XX:\\+Use(Serial|Parallel|ParallelOld|G1|Z|Shenandoah|ConcMarkSweep|Epsilon)GC");

    /** The next word is the value of these options (IsWhiteSpaceOption of java.c, JDK 25). */
    private static final Set<String> JAVA_WITH_VALUE = Set.of(
            "-cp",
            "-classpath",
            "--class-path",
            "-p",
            "--module-path",
            "--upgrade-module-path",
            "--add-modules",
            "--enable-native-access",
            "--limit-modules",
            "--add-exports",
            "--add-opens",
            "--add-reads",
            "--patch-module",
            "--source");

    private static final Set<String> NODE_WITH_VALUE = Set.of(
            "-r", "--require", "--import", "--loader", "--experimental-loader", "--env-file", "-C", "--conditions");

    private OptionParser() {}

    /** Returns the options in a command line; null unless its first word is the program java or node. */
    public static @Nullable Map<Option, Double> ofCommandLine(List<String> words) {
        return words.isEmpty() || !isRuntime(words.getFirst()) ? null : ofArguments(words.subList(1, words.size()));
    }

    public static boolean isRuntime(String program) {
        return Set.of("java", "node", "nodejs").contains(program.substring(program.lastIndexOf('/') + 1));
    }

    /** Returns the options before the main class, jar or script. A later -Xmx belongs to the program. */
    public static Map<Option, Double> ofArguments(List<String> words) {
        List<String> options = new ArrayList<>();
        int at = 0;
        while (at < words.size() && isOption(words.get(at))) {
            String word = words.get(at++);
            options.add(word);
            // A value sets no option, even if it is in a file: -cp @file.
            // But the last word may stand for text that was cut.
            boolean takesValue = JAVA_WITH_VALUE.contains(word) || NODE_WITH_VALUE.contains(word);
            if (takesValue && at < words.size() - 1) {
                at++;
            }
        }
        return ofOptions(options);
    }

    private static boolean isOption(String word) {
        if (word.startsWith("@")) {
            return !word.endsWith("/jib-main-class-file");
        }
        return word.equals(HIDDEN) || (word.startsWith("-") && !word.startsWith("--module="));
    }

    /** Returns the known options among these words. If an option comes twice, its last value counts. */
    public static Map<Option, Double> ofOptions(List<String> words) {
        Map<Option, Double> found = new EnumMap<>(Option.class);
        for (String word : words) {
            if (word.equals(HIDDEN) || word.startsWith("@") || word.startsWith("-XX:VMOptionsFile=")) {
                found.put(Option.MAX_HEAP, Double.NaN); // it may set any option
                found.put(Option.OLD_SPACE, Double.NaN);
            } else if (word.startsWith("-Xm")) {
                addHeap(word, found);
            } else if (word.startsWith("-mx") || word.startsWith("-ms")) {
                addHeap("-X" + word.substring(1), found);
            } else if (COLLECTOR.matcher(word).matches()) {
                found.put(Option.COLLECTOR, 1.0);
            } else {
                int equals = word.indexOf('=');
                addByName(equals < 0 ? word : word.substring(0, equals), word.substring(equals + 1), found);
            }
        }
        return Map.copyOf(found);
    }

    private static void addHeap(String word, Map<Option, Double> found) {
        for (Option option : List.of(Option.MAX_HEAP, Option.INITIAL_HEAP, Option.YOUNG_GENERATION)) {
            if (word.startsWith(option.text())) {
                found.put(option, parseBytes(word.substring(option.text().length())));
            }
        }
    }

    private static void addByName(String name, String value, Map<Option, Double> found) {
        switch (name.replace('_', '-')) {
            case "-XX:MaxHeapSize" -> found.put(Option.MAX_HEAP, parseBytes(value));
            case "-XX:InitialHeapSize" -> found.put(Option.INITIAL_HEAP, parseBytes(value));
            case "-XX:MinHeapSize" -> found.put(Option.MIN_HEAP, parseBytes(value));
            case "-XX:NewSize" -> found.put(Option.YOUNG_GENERATION, parseBytes(value));
            case "-XX:MaxRAMPercentage" -> found.put(Option.MAX_RAM_PERCENTAGE, parseNumber(value));
            case "-XX:MaxRAMFraction" -> found.put(Option.MAX_RAM_FRACTION, parseNumber(value));
            case "-XX:MinRAMPercentage" -> found.put(Option.MIN_RAM_PERCENTAGE, parseNumber(value));
            case "-XX:MaxRAM",
                    "-XX:-UseContainerSupport",
                    "-XX:ErgoHeapSizeLimit",
                    "-XX:MinRAMFraction",
                    "-XX:Flags",
                    "-XX:+AggressiveHeap" -> found.put(Option.OTHER_RAM, 1.0);
            case "-XX:CompressedClassSpaceSize",
                    "-XX:MaxMetaspaceSize",
                    "-XX:-UseCompressedOops",
                    "-XX:-UseCompressedClassPointers" -> found.put(Option.CLASS_SPACE, 1.0);
            case "-XX:ActiveProcessorCount" -> found.put(Option.ACTIVE_PROCESSORS, parseNumber(value));
            case "-XX:ParallelGCThreads" -> found.put(Option.COLLECTOR_THREADS, parseNumber(value));
            case "--max-old-space-size" -> found.put(Option.OLD_SPACE, parseNumber(value) * (1 << 20));
            case "--max-old-space-size-percentage" -> found.put(Option.OLD_SPACE_PERCENTAGE, parseNumber(value));
            default -> {}
        }
    }

    /** Parses the value of an environment variable that is one option. .NET reads the settings of its collector as hexadecimal. */
    public static double ofVariable(Option option, String value) {
        return switch (option) {
            case GO_MEMORY -> parseBytes(value);
            case DOTNET_HEAP, DOTNET_HEAP_PERCENTAGE -> parseHex(value);
            default -> parseNumber(value);
        };
    }

    private static double parseBytes(String text) {
        Matcher size = SIZE.matcher(text.toLowerCase(Locale.ROOT));
        if (!size.matches()) {
            return Double.NaN;
        }
        int power = size.group(2) == null ? 0 : 1 + "kmgt".indexOf(size.group(2));
        return positiveOrNaN(Long.parseLong(size.group(1)) * Math.pow(1_024, power));
    }

    private static double parseNumber(String text) {
        return NUMBER.matcher(text).matches() ? positiveOrNaN(Double.parseDouble(text)) : Double.NaN;
    }

    private static double parseHex(String text) {
        Matcher hex = HEX.matcher(text);
        return hex.matches() ? positiveOrNaN((double) Long.parseLong(hex.group(1), 16)) : Double.NaN;
    }

    /** Returns NaN for 0, which selects the default, and for a huge value, by which Go means no limit. */
    private static double positiveOrNaN(double value) {
        return value > 0 && value < 0x1p56 ? value : Double.NaN;
    }
}
