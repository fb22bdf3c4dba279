package io.kubepods.linux.procfs;

import static java.nio.file.Files.readAllBytes;

import io.kubepods.InMemory;
import io.kubepods.NodeArchive;
import io.kubepods.PlainNode;
import io.kubepods.linux.cgroup.CgroupFile;
import io.kubepods.linux.cgroup.InterfaceFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.profile.GCProfiler;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;

/** Measures time and allocation of each parser with files of Linux 6.12: {@code ./mvnw -Pbenchmark test}. */
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class ParserBenchmark {
    private static byte[] capture(String file) throws IOException {
        Path directory = InMemory.directory();
        try {
            NodeArchive.unpack(Path.of("src/test/resources/captures/6.12.117.txt"), directory);
            return readAllBytes(directory.resolve(file));
        } finally {
            PlainNode.deleteTree(directory);
        }
    }

    /** Files of a cgroup. */
    @State(Scope.Thread)
    public static class OneFile {
        @Param
        CgroupFile file = CgroupFile.CPU_STAT;

        private InterfaceFile parser = file.newParser();
        private byte[] text = {};

        @Setup
        public void read() throws IOException {
            parser = file.newParser();
            text = capture(file.fileName());
        }
    }

    /** Files of a process. */
    @State(Scope.Thread)
    public static class Files {
        private final ProcessMemory memory = new ProcessMemory();
        private final ProcessIds ids = new ProcessIds();
        private final byte[] pids = "1234567\n".repeat(100).getBytes(StandardCharsets.US_ASCII);
        private final byte[] status = """
                Name:	java
                Umask:	0022
                State:	S (sleeping)
                Tgid:	4242
                Pid:	4242
                PPid:	4200
                NSpid:	4242	1
                VmPeak:	 9051988 kB
                VmRSS:	 1055904 kB
                RssAnon:	 1019904 kB
                RssFile:	   36000 kB
                RssShmem:	       0 kB
                VmPTE:	    3012 kB
                VmSwap:	       0 kB
                Threads:	53
                """.getBytes(StandardCharsets.US_ASCII);
    }

    @Benchmark
    public boolean interfaceFile(OneFile of) {
        return of.parser.parse(of.text, of.text.length);
    }

    @Benchmark
    public long processMemory(Files of) {
        of.memory.parse(of.status, of.status.length);
        return of.memory.usedBytes();
    }

    /** Read only for new containers. */
    @Benchmark
    public boolean processStatus(Files of) {
        return ProcessStatus.parse(of.status, of.status.length).isInit();
    }

    /** Reads 100 processes. */
    @Benchmark
    public boolean cgroupProcs(Files of) {
        of.ids.clear();
        of.ids.parse(of.pids, of.pids.length);
        return of.ids.end();
    }

    @Test
    void run() throws RunnerException {
        new Runner(new OptionsBuilder()
                        .include(ParserBenchmark.class.getName())
                        .warmupIterations(3)
                        .warmupTime(TimeValue.milliseconds(300))
                        .measurementIterations(5)
                        .measurementTime(TimeValue.milliseconds(300))
                        .forks(1)
                        .addProfiler(GCProfiler.class)
                        .build())
                .run();
    }
}
