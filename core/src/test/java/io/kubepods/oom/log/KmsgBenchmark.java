package io.kubepods.oom.log;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.profile.GCProfiler;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.OptionsBuilder;

/** Measures how long the kernel log takes to parse: {@code ./mvnw -Pbenchmark test}. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class KmsgBenchmark {
    private final KmsgRecord record = new KmsgRecord();
    private final byte[][] ofAnOom = FakeKernelLog.capture("6.12.117/oom").stream()
            .map(text -> (text + "\n").getBytes(ISO_8859_1))
            .toArray(byte[][]::new);
    private final byte[] another = "6,812,90210777,-;eth0: link becomes ready\n".getBytes(ISO_8859_1);
    private final OomLogReader reader = FakeKernelLog.reader(OomLogReader.FROM_THE_BEGINNING, _ -> {});
    private int kills;

    /** A record that does not belong to an OOM. */
    @Benchmark
    public boolean anotherRecord() {
        boolean isOne = record.parse(another, another.length);
        reader.accept(record);
        return isOne;
    }

    /** All records about one OOM of a container. */
    @Benchmark
    public int oom() {
        OomLogReader all = FakeKernelLog.reader(OomLogReader.FROM_THE_BEGINNING, _ -> kills++);
        for (byte[] text : ofAnOom) {
            if (record.parse(text, text.length)) {
                all.accept(record);
            }
        }
        all.passOn();
        return kills;
    }

    @Test
    void run() throws RunnerException {
        new Runner(new OptionsBuilder()
                        .include(KmsgBenchmark.class.getName())
                        .warmupIterations(2)
                        .measurementIterations(3)
                        .forks(1)
                        .addProfiler(GCProfiler.class)
                        .build())
                .run();
    }
}
