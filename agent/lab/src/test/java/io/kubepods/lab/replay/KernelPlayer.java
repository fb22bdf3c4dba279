package io.kubepods.lab.replay;

import io.kubepods.SimulatedClock;
import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/** Reads the output of recorder.c, which describes its format. Each step moves the clock of a node, and changes its files. */
final class KernelPlayer {
    enum Step {
        /** All files are new. */
        ROUND,
        /** Only the containers' cpu.stat is new. */
        PERIOD,
        END
    }

    private final String text;
    private final SimulatedClock clock;
    private final RecordedFiles files;
    private final Map<Integer, String> paths = new HashMap<>();
    private int position;
    private final long wallClockOffset;

    KernelPlayer(String text, SimulatedClock clock, RecordedFiles files) {
        this.text = text;
        this.clock = clock;
        this.files = files;
        wallClockOffset = Long.parseLong(nextLine()[1]);
    }

    Step next() throws IOException {
        if (position == text.length()) {
            return Step.END;
        }
        String[] head = nextLine();
        long millis = Long.parseLong(head[1]);
        clock.setNanos(TimeUnit.MILLISECONDS.toNanos(millis));
        clock.setTime(Instant.ofEpochMilli(millis + wallClockOffset));
        while (position < text.length()
                && !text.startsWith("round ", position)
                && !text.startsWith("period ", position)) {
            apply(nextLine());
        }
        return head[0].equals("round") ? Step.ROUND : Step.PERIOD;
    }

    private void apply(String[] words) throws IOException {
        switch (words[0]) {
            case "new" -> {
                String path = files.absolute(words[3]);
                paths.put(Integer.valueOf(words[1]), path);
                if (words[2].equals("0")) {
                    files.addFile(path);
                } else {
                    files.addDirectory(path, Long.parseLong(words[2]));
                }
            }
            case "gone" -> files.removeDirectory(path(words[1]));
            case "text" -> files.write(path(words[1]), take(words[2]));
            case "log" -> files.log(take(words[1]));
            default -> files.write(path(words[0]), withNewNumbers(files.content(path(words[0])), words));
        }
    }

    /** @param changes from index 1 */
    private static String withNewNumbers(String old, String[] changes) {
        StringBuilder result = new StringBuilder(old.length() + 8);
        int end = 0;
        for (int i = 1; i < changes.length; i++) {
            String change = changes[i];
            int operator = skip(change, 0, true);
            int copied = end;
            int start = end;
            for (int number = Integer.parseInt(change, 0, operator, 10); number >= 0; number--) {
                start = skip(old, end, false);
                end = skip(old, start, true);
            }
            result.append(old, copied, start);
            if (change.charAt(operator) == '=') {
                result.append(change, operator + 1, change.length());
            } else {
                result.append(Long.parseLong(old, start, end, 10) + Long.parseLong(change.substring(operator)));
            }
        }
        return result.append(old, end, old.length()).toString();
    }

    /** Returns the index after a run of digits, or of other characters. */
    private static int skip(String text, int from, boolean digits) {
        int at = from;
        while (at < text.length() && (text.charAt(at) >= '0' && text.charAt(at) <= '9') == digits) {
            at++;
        }
        return at;
    }

    private String path(String number) {
        return Objects.requireNonNull(paths.get(Integer.valueOf(number)));
    }

    private String[] nextLine() {
        int end = text.indexOf('\n', position);
        String line = text.substring(position, end);
        position = end + 1;
        return line.split(" ", -1);
    }

    private String take(String length) {
        int from = position;
        position += Integer.parseInt(length);
        return text.substring(from, position);
    }
}
