package io.kubepods.agent.stress;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;

/** Uses up a process' file descriptors, so that further files give EMFILE. For a separate JVM with a low limit. */
final class NoDescriptors {
    private static final String CLASS = ".class";

    private NoDescriptors() {}

    @FunctionalInterface
    interface Work {
        void run() throws Exception;
    }

    /** @param left number of files that can still be opened */
    static void during(int left, Work work) throws Exception {
        Deque<InputStream> taken = new ArrayDeque<>();
        try {
            takeAll(taken);
            for (int i = 0; i < left; i++) {
                taken.pop().close();
            }
            work.run();
        } finally {
            while (!taken.isEmpty()) {
                taken.pop().close();
            }
        }
    }

    private static void takeAll(Deque<InputStream> taken) {
        try {
            while (true) {
                taken.push(new FileInputStream("/dev/null"));
            }
        } catch (IOException _) {
            // no descriptor is left
        }
    }

    /** The number of open files below a directory, including deleted ones. */
    static long openBelow(Path directory) throws IOException {
        List<Path> all;
        try (Stream<Path> descriptors = Files.list(Path.of("/proc/self/fd"))) {
            all = descriptors.toList();
        }
        long open = 0;
        for (Path descriptor : all) {
            try {
                open += Files.readSymbolicLink(descriptor).startsWith(directory) ? 1 : 0;
            } catch (NoSuchFileException _) {
                // the descriptor that lists them
            }
        }
        return open;
    }

    /**
     * Loads all classes in advance. The agent can load them at any time, because its jar stays open, but a test reads them from
     * directories.
     */
    static void prepare() throws IOException {
        ClassLoader loader = NoDescriptors.class.getClassLoader();
        loader.getResource("nothing"); // this opens every jar
        for (String entry : System.getProperty("java.class.path").split(":", -1)) {
            if (Files.isDirectory(Path.of(entry))) {
                try (Stream<Path> files = Files.walk(Path.of(entry))) {
                    files.map(file -> Path.of(entry).relativize(file).toString())
                            .filter(file -> file.endsWith(CLASS))
                            .forEach(file -> load(file, loader));
                }
            }
        }
    }

    private static void load(String file, ClassLoader loader) {
        try {
            Class.forName(file.substring(0, file.length() - CLASS.length()).replace('/', '.'), false, loader);
        } catch (ClassNotFoundException | LinkageError _) {
            // a test class that needs a missing library
        }
    }
}
