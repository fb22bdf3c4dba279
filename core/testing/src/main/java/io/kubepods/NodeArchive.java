package io.kubepods;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Packs a tree of files into one text, and unpacks it. {@code agent/src/test/nodes/archive} runs it as a program.
 *
 * <pre>{@code
 * == /proc/7
 * -- comm
 * pause
 * -- cmdline
 * /pause
 * \ No newline at end of file
 * -- net -> ../1/net
 * }</pre>
 *
 * <p>The order of the directories in the archive becomes the order of their inodes, which are the cgroups' ids. Packing sorts them by name.
 */
public final class NodeArchive {
    private static final String DIRECTORY = "== /";
    private static final String FILE = "-- ";
    private static final String LINK = " -> ";
    private static final String NO_NEWLINE = "\n\\ No newline at end of file\n";
    private static final Pattern ENTRY_START = Pattern.compile("(?md)^(?=" + DIRECTORY + "|" + FILE + ")");

    private NodeArchive() {}

    public static void main(String[] arguments) throws IOException {
        switch (arguments.length == 3 ? arguments[0] : "") {
            case "pack" -> pack(Path.of(arguments[1]), Path.of(arguments[2]));
            case "unpack" -> unpack(Path.of(arguments[1]), Path.of(arguments[2]));
            default -> {
                System.err.println("Usage: archive pack DIRECTORY ARCHIVE | unpack ARCHIVE DIRECTORY");
                System.exit(2);
            }
        }
    }

    /** Creates the archive's files below the root. Fails if one of them exists. */
    public static void unpack(Path archive, Path root) throws IOException {
        RisingInodes inodes = new RisingInodes(root);
        Path directory = root;
        for (String entry : ENTRY_START.split(Files.readString(archive, ISO_8859_1), -1)) {
            String header = entry.lines().findFirst().orElse("");
            if (header.startsWith(DIRECTORY)) {
                directory = inodes.create(root.resolve(header.substring(DIRECTORY.length())));
            } else if (!header.startsWith(FILE)) {
                throw new IOException(archive + " is not an archive: " + header);
            } else if (header.contains(LINK)) {
                String[] link = header.substring(FILE.length()).split(LINK, 2);
                Files.createSymbolicLink(directory.resolve(link[0]), Path.of(link[1]));
            } else {
                Path file = directory.resolve(header.substring(FILE.length()));
                String text = entry.substring(header.length() + 1).replace(NO_NEWLINE, "");
                Files.writeString(file, text, ISO_8859_1, StandardOpenOption.CREATE_NEW);
            }
        }
        inodes.deleteSpares();
    }

    public static void pack(Path root, Path archive) throws IOException {
        StringBuilder text = new StringBuilder();
        append(root, root, text);
        Files.writeString(archive, text, ISO_8859_1);
    }

    private static void append(Path root, Path directory, StringBuilder text) throws IOException {
        text.append(DIRECTORY + root.relativize(directory) + "\n");
        List<Path> subdirectories = new ArrayList<>();
        try (Stream<Path> paths = Files.list(directory)) {
            for (Path path : paths.sorted().toList()) {
                if (Files.isSymbolicLink(path)) {
                    text.append(FILE + path.getFileName() + LINK + Files.readSymbolicLink(path) + "\n");
                } else if (Files.isDirectory(path)) {
                    subdirectories.add(path);
                } else {
                    text.append(FILE + path.getFileName() + "\n" + content(path));
                }
            }
        }
        for (Path path : subdirectories) {
            append(root, path, text);
        }
    }

    private static String content(Path file) throws IOException {
        String text = Files.readString(file, ISO_8859_1);
        if (ENTRY_START.matcher(text).find() || text.contains(NO_NEWLINE.strip())) {
            throw new IOException(file + " has a line that an archive uses as a marker");
        }
        return text.isEmpty() || text.endsWith("\n") ? text : text + NO_NEWLINE;
    }
}
