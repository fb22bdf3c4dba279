package io.kubepods.agent.support;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.function.LongFunction;
import java.util.regex.Pattern;

/** A plain file whose numbers rise without an inotify event, like those of a kernel file. The length of its text must not change. */
final class CountingFile {
    private static final Pattern COUNTER = Pattern.compile("(?m)\\d+$");

    private final LongFunction<String> text;
    private final MappedByteBuffer memory;

    CountingFile(Path path, long seconds, LongFunction<String> text) throws IOException {
        this.text = text;
        String first = text.apply(seconds);
        Files.writeString(path, first);
        try (FileChannel file = FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            memory = file.map(FileChannel.MapMode.READ_WRITE, 0, first.length());
        }
    }

    /** A file of a cgroup that is created now. Its counters have leading zeros, so that their length stays. */
    static CountingFile fromZero(Path path, long seconds, LongFunction<String> text) throws IOException {
        return new CountingFile(
                path,
                seconds,
                now -> COUNTER.matcher(text.apply(now - seconds))
                        .replaceAll(number -> "%012d".formatted(Long.parseLong(number.group()))));
    }

    void second(long seconds) {
        byte[] content = text.apply(seconds).getBytes(US_ASCII);
        if (content.length != memory.capacity()) {
            throw new IllegalStateException("another length: " + text.apply(seconds));
        }
        memory.put(0, content);
    }
}
