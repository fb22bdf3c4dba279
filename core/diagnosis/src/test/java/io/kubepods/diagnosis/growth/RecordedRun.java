package io.kubepods.diagnosis.growth;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * The memory of a real program, as agent/lab/traces/record writes it.
 *
 * @param killedAt the second of its OOM kill, or -1
 */
record RecordedRun(String name, boolean isLeak, long limit, long killedAt, List<Sample> samples) {
    private static final int STRETCHED_STEP_SECONDS = 15;

    /** In bytes. */
    record Sample(long second, long anon, long workingSet, long unreclaimable) {}

    static List<RecordedRun> readAll(Path directory) throws IOException {
        List<RecordedRun> runs = new ArrayList<>();
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.sorted().toList()) {
                runs.add(read(file));
            }
        }
        return runs;
    }

    private static RecordedRun read(Path file) throws IOException {
        List<String> lines = Files.readAllLines(file);
        List<String> columns = List.of(lines.get(2).split("\t", -1));
        List<Sample> samples = new ArrayList<>();
        for (String line : lines.subList(3, lines.size() - 1)) {
            String[] cells = line.split("\t", -1);
            ToLongFunction<String> bytes = column -> 1024 * Long.parseLong(cells[columns.indexOf(column)]);
            long workingSet = bytes.applyAsLong("current") - bytes.applyAsLong("inactive_file");
            long cache = bytes.applyAsLong("active_file") + bytes.applyAsLong("slab_reclaimable");
            samples.add(
                    new Sample(Long.parseLong(cells[0]), bytes.applyAsLong("anon"), workingSet, workingSet - cache));
        }
        String end = lines.getLast();
        return new RecordedRun(
                file.getFileName().toString().replace(".tsv", ""),
                lines.get(0).equals("# label leak"),
                1024 * lastNumber(lines.get(1)),
                end.startsWith("# killed") ? lastNumber(end) : -1,
                samples);
    }

    private static long lastNumber(String line) {
        return Long.parseLong(line.substring(line.lastIndexOf(' ') + 1));
    }

    /** Returns the same run, but slower. Straight lines join the recorded samples. */
    RecordedRun stretched(int factor) {
        List<Sample> slow = new ArrayList<>();
        for (int i = 1; i < samples.size(); i++) {
            Sample from = samples.get(i - 1);
            Sample to = samples.get(i);
            long seconds = factor * (to.second - from.second);
            for (long passed = 0; passed < seconds; passed += STRETCHED_STEP_SECONDS) {
                slow.add(new Sample(
                        factor * from.second + passed,
                        from.anon + (to.anon - from.anon) * passed / seconds,
                        from.workingSet + (to.workingSet - from.workingSet) * passed / seconds,
                        from.unreclaimable + (to.unreclaimable - from.unreclaimable) * passed / seconds));
            }
        }
        return new RecordedRun(name, isLeak, limit, killedAt < 0 ? -1 : factor * killedAt, slow);
    }
}
