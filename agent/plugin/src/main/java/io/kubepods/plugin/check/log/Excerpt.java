package io.kubepods.plugin.check.log;

import io.kubepods.plugin.objects.Secrets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The few last lines of a log that most likely hold the cause. They are chosen by form and level, not by meaning. */
public final class Excerpt {
    private static final int MAX_LINES = 8;
    private static final int MAX_LINE_CHARS = 300;
    private static final int MAX_ERRORS = 3;
    private static final int LAST_LINES = 2;

    /** The number of lines that are shown after the worst error, because its message can go on. */
    private static final int LINES_AFTER = 3;

    /** Lines more than this long before the last one are ignored, because the program has survived their errors. */
    private static final Duration LONGEST_SHUTDOWN = Duration.ofMinutes(1);

    private static final Pattern FATAL = Pattern.compile(
            "(?i:\\b(panic(ked)?|fatal|emerg|crit(ical)?|alert|uncaught|unhandled)\\b)|^F\\d{4} |^Caused by|^Exception in thread|^[\\w.$]*(Error|Exception)(:|$| \\[)");
    private static final Pattern ERROR = Pattern.compile(
            "(?i:\\b(err|error|severe|failed|cannot|unable|denied|invalid|not found|refused|no such|unknown|missing)\\b)|^E\\d{4} |\\w(Error|Exception)\\b");
    private static final Pattern BELOW_ERROR_LEVEL = Pattern.compile(
            "^.{0,50}?(\\b(TRACE|DEBUG|INFO|WARN|WARNING)\\b|(level=|\\[)(debug|info|notice|warn))|^[IW]\\d{4} ");

    /** Matches the line in which a JVM prints its variables at each start. They often have passwords. */
    private static final Pattern JVM_OPTIONS = Pattern.compile("(NOTE: )?Picked up \\w*JAVA_\\w*OPTIONS: ");

    private static final Pattern NPM = Pattern.compile("npm (error|ERR!)");

    private static final Pattern USAGE = Pattern.compile("Usage( of |:)");

    private static final String GAP = "…";

    private enum Level {
        PLAIN,
        ERROR,
        FATAL
    }

    private record Message(int index, LogLine line, Level level) {}

    private final List<LogLine> log;
    private final boolean hasDroppedNpmLines;

    /** The lines of the last minute, without stack frames and repetitions, the newest first. */
    private final List<Message> messages = new ArrayList<>();

    public Excerpt(List<LogLine> all) {
        List<LogLine> relevant = all.stream()
                .filter(line -> line.text().codePoints().anyMatch(Character::isLetterOrDigit))
                .filter(line -> !JVM_OPTIONS.matcher(line.text()).lookingAt()
                        && !line.text().startsWith("npm notice"))
                .toList();
        log = withoutRepetitionByNpm(relevant);
        hasDroppedNpmLines = log.size() < relevant.size();
        Set<String> seen = new HashSet<>();
        for (int i = log.size() - 1; i >= 0; i--) {
            LogLine line = log.get(i);
            if (line.time().plus(LONGEST_SHUTDOWN).isBefore(log.getLast().time())) {
                break;
            }
            if (!StackFrames.isFrame(log, i) && seen.add(line.text().replaceAll("\\d+", "0"))) {
                messages.add(new Message(i, line, level(i)));
            }
        }
    }

    /** Drops npm's error lines. If the program has printed no error, keeps the first ones, which have the cause. */
    private static List<LogLine> withoutRepetitionByNpm(List<LogLine> all) {
        Predicate<LogLine> isOfNpm = line -> NPM.matcher(line.text()).lookingAt();
        if (all.stream().noneMatch(isOfNpm)) {
            return all;
        }
        boolean hasOwnError = new Excerpt(all.stream().filter(isOfNpm.negate()).toList()).hasError();
        List<LogLine> kept =
                all.stream().filter(isOfNpm).limit(hasOwnError ? 0 : MAX_ERRORS).toList();
        return all.stream().filter(isOfNpm.negate().or(kept::contains)).toList();
    }

    boolean hasError() {
        return firstError().isPresent();
    }

    /** Returns the oldest error or fatal line. The later errors of a crash are often only consequences. */
    private Optional<Message> firstError() {
        return messages.stream().filter(each -> each.level != Level.PLAIN).min(Comparator.comparingInt(Message::index));
    }

    private Level level(int index) {
        String text = log.get(index).text();
        if (BELOW_ERROR_LEVEL.matcher(text).find()) {
            return Level.PLAIN;
        }
        boolean precedesUsage = index + 1 < log.size()
                && USAGE.matcher(log.get(index + 1).text()).lookingAt();
        if (precedesUsage
                || StackFrames.endsTraceback(log, index)
                || FATAL.matcher(text).find()) {
            return Level.FATAL;
        }
        return ERROR.matcher(text).find() || Exhaustion.in(text).isPresent() ? Level.ERROR : Level.PLAIN;
    }

    /** Returns the lines without a level such as INFO or WARN. Among such levels, they are likely from stderr. */
    private Stream<Message> withoutLevel() {
        return messages.stream()
                .filter(each -> !BELOW_ERROR_LEVEL.matcher(each.line.text()).find());
    }

    private Stream<Message> withLevel(Level level) {
        return messages.stream().filter(each -> each.level == level);
    }

    /** Returns the chosen lines in the log's order, without secrets, and with a mark where lines are left out. */
    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        int next = 0;
        for (int index : byImportance().distinct().limit(MAX_LINES).sorted().toList()) {
            if (index > next) {
                lines.add(GAP);
            }
            lines.add(LogLine.shortened(
                    Secrets.hide(
                            log.get(index).text(),
                            index == 0 ? "" : log.get(index - 1).text()),
                    MAX_LINE_CHARS));
            next = index + 1;
        }
        if (next < log.size() || hasDroppedNpmLines) {
            lines.add(GAP);
        }
        return lines;
    }

    /** Returns the indexes of the lines worth showing, the most important first. An index may occur twice. */
    private Stream<Integer> byImportance() {
        List<Message> fatal = withLevel(Level.FATAL).limit(MAX_ERRORS).toList();
        List<Message> errors =
                withLevel(Level.ERROR).limit(fatal.isEmpty() ? MAX_ERRORS : 1).toList();
        if (fatal.isEmpty() && errors.isEmpty()) {
            return messages.isEmpty()
                    ? IntStream.range(0, log.size()).boxed()
                    : Stream.concat(withoutLevel().limit(MAX_ERRORS), messages.stream())
                            .map(Message::index);
        }
        int worst = (fatal.isEmpty() ? errors : fatal).getFirst().index;
        int origin = StackFrames.origin(log, worst);
        List<Integer> all = messages.stream().map(Message::index).toList();
        Stream<Integer> linesAfter =
                all.stream().filter(index -> index > worst).sorted().limit(LINES_AFTER);
        Stream<Integer> linesBefore =
                all.stream().filter(index -> index < worst).limit(origin < 0 ? LINES_AFTER : 1);
        return Stream.of(
                        fatal.stream().map(Message::index),
                        firstError().stream().map(Message::index),
                        errors.stream().map(Message::index),
                        all.stream().limit(LAST_LINES),
                        Stream.of(origin).filter(index -> index >= 0),
                        linesAfter,
                        linesBefore)
                .flatMap(each -> each);
    }

    /** Returns the exhausted resource named by the fatal lines since this time, or without any by the last error. */
    Optional<Exhaustion> exhaustion(Instant since) {
        Predicate<Message> isRecent = each -> !each.line.time().isBefore(since);
        List<Message> fatal = withLevel(Level.FATAL).filter(isRecent).toList();
        return (fatal.isEmpty() ? withLevel(Level.ERROR).filter(isRecent).limit(1) : fatal.stream())
                .flatMap(each -> Exhaustion.in(each.line.text()).stream())
                .findFirst();
    }

    /**
     * Returns a hash of the worst error, to compare replicas. It leaves out words with digits, such as times, addresses
     * and the pod's name. It has only 12 bits, so it cannot confirm a guessed secret.
     */
    Optional<String> hashOfError() {
        return Stream.concat(withLevel(Level.FATAL), withLevel(Level.ERROR))
                .findFirst()
                .map(worst -> Stream.of(worst.line.text().split("\\s+"))
                        .filter(word -> word.chars().noneMatch(Character::isDigit))
                        .toList())
                .map(words -> Integer.toHexString(words.hashCode() & 0xfff));
    }

    boolean mentionsExhaustion() {
        return messages.stream()
                .anyMatch(each -> Exhaustion.in(each.line.text()).isPresent());
    }

    /** Returns the one line of an excerpt that most likely holds the cause. */
    public static String headline(List<String> lines) {
        Excerpt excerpt = new Excerpt(
                lines.stream().map(line -> new LogLine(Instant.EPOCH, line)).toList());
        return excerpt.byImportance()
                .findFirst()
                .map(index -> excerpt.log.get(index).text().strip())
                .orElse("");
    }
}
