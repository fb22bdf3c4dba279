package io.kubepods.diagnosis.growth;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/** One line of a file of traces: {@code name,step in seconds,limit or empty,KiB,KiB,…}. */
final class PublicTrace {
    private final int stepSeconds;
    private final long[] bytes;

    private PublicTrace(String line) {
        String[] cells = line.split(",", -1);
        stepSeconds = Integer.parseInt(cells[1]);
        bytes = Stream.of(cells)
                .skip(3)
                .mapToLong(kib -> 1_024 * Long.parseLong(kib))
                .toArray();
    }

    static List<PublicTrace> readAll(Path file) throws IOException {
        try (BufferedReader lines =
                new BufferedReader(new InputStreamReader(new GZIPInputStream(Files.newInputStream(file)), UTF_8))) {
            return lines.lines().map(PublicTrace::new).toList();
        }
    }

    int stepSeconds() {
        return stepSeconds;
    }

    int seconds() {
        return (bytes.length - 1) * stepSeconds;
    }

    /** Straight lines join the values. */
    long at(int second) {
        int before = second / stepSeconds;
        int passed = second % stepSeconds;
        return passed == 0 ? bytes[before] : bytes[before] + (bytes[before + 1] - bytes[before]) * passed / stepSeconds;
    }

    long peak() {
        return peak(0, seconds());
    }

    long peak(int fromSecond, int toSecond) {
        return Arrays.stream(bytes, fromSecond / stepSeconds, toSecond / stepSeconds + 1)
                .max()
                .orElseThrow();
    }
}
