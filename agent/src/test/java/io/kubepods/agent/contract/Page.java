package io.kubepods.agent.contract;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A Markdown page of the manual. */
record Page(Path file, String text) {
    private static final Set<String> NOT_OURS = Set.of(".git", "target", "node_modules");
    private static final String BLOCK = "(?ms)^ *```.*?^ *```";

    static Page of(Path file) {
        try {
            return new Page(file, Files.readString(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static List<Path> filesBelow(Path root) {
        List<Path> files = new ArrayList<>();
        try {
            Files.walkFileTree(root, new SimpleFileVisitor<>() {
                @Override
                public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                    boolean isOurs = !NOT_OURS.contains(String.valueOf(directory.getFileName()));
                    return isOurs ? FileVisitResult.CONTINUE : FileVisitResult.SKIP_SUBTREE;
                }

                @Override
                public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                    files.add(file);
                    return FileVisitResult.CONTINUE;
                }
            });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return files;
    }

    Stream<String> links() {
        return find("]\\(([^) ]+)\\)", prose());
    }

    /** The anchors that GitHub gives to headings, and explicit ones. */
    List<String> anchors() {
        Stream<String> headings = find("(?m)^#+ (.*)", prose())
                .map(heading -> heading.toLowerCase(Locale.ROOT)
                        .replaceAll("[^\\w -]", "")
                        .replace(' ', '-'));
        return Stream.concat(headings, find("<a id=\"(.*?)\">", text)).toList();
    }

    /** Each piece of inline code, and each command of a shell block. */
    Stream<String> code() {
        Stream<String> commands = shellLines().flatMap(line -> Stream.of(line.split("&&| \\| |\\$\\(", -1)));
        return Stream.concat(find("`([^`]+)`", prose()), commands).map(String::strip);
    }

    /** Each line of the shell blocks, joined with its continuation lines. */
    Stream<String> shellLines() {
        return find("(?ms)^ *```sh\n(.*?)^ *```", text)
                .flatMap(block -> block.replace("\\\n", " ").lines());
    }

    private String prose() {
        return text.replaceAll(BLOCK, "");
    }

    /** Returns the first group of each match. */
    static Stream<String> find(String regex, String text) {
        return Pattern.compile(regex).matcher(text).results().map(match -> match.group(1));
    }
}
