package io.kubepods.lab.replay;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.kubepods.PlainNode;
import io.kubepods.lab.Lab;
import io.kubepods.lab.exam.Recorder;
import io.kubepods.lab.exam.Trouble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.tukaani.xz.LZMA2Options;
import org.tukaani.xz.XZInputStream;
import org.tukaani.xz.XZOutputStream;

/** One recorded wave of the exam: a zip file with the two files of the {@link Recorder}, each compressed with xz. */
public record Recording(Path file) {
    private static final Path DIRECTORY = Lab.DIRECTORY.resolve("exam/recordings");

    private static final String SUFFIX = ".zip";

    /** Deflate looks back only 32 KiB, which misses the last version of most files and objects. */
    private static final String XZ = ".xz";

    /** @param time monotonic, in milliseconds */
    record Line(long time, Recorder.Type type, String content) {}

    static List<Recording> all() throws IOException {
        try (Stream<Path> files = Files.list(DIRECTORY)) {
            return files.sorted().map(Recording::new).toList();
        }
    }

    /** Replaces the recorder's directory by a file beside it. */
    public static void pack(Path directory) throws IOException {
        Path file = directory.resolveSibling(directory.getFileName() + SUFFIX);
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {

            for (String name : List.of(Recorder.API, Recorder.KERNEL)) {
                zip.putNextEntry(new ZipEntry(name + XZ));
                XZOutputStream xz = new XZOutputStream(zip, new LZMA2Options());
                Files.copy(directory.resolve(name), xz);
                xz.finish();
            }
        }
        PlainNode.deleteTree(directory);
    }

    String name() {
        return file.getFileName().toString().replace(SUFFIX, "");
    }

    boolean isHealthyWave() {
        return name().startsWith(Trouble.HEALTHY);
    }

    /** Returns the output of recorder.c, with one character for each byte. */
    String kernel() throws IOException {
        return new String(read(Recorder.KERNEL), ISO_8859_1);
    }

    List<Line> lines() throws IOException {
        return new String(read(Recorder.API), UTF_8)
                .lines()
                .map(line -> line.split(" ", 3))
                .map(fields -> new Line(Long.parseLong(fields[0]), Recorder.Type.valueOf(fields[1]), fields[2]))
                .toList();
    }

    private byte[] read(String name) throws IOException {
        try (ZipFile zip = new ZipFile(file.toFile())) {
            return new XZInputStream(zip.getInputStream(zip.getEntry(name + XZ))).readAllBytes();
        }
    }
}
