package io.kubepods.lab.prometheus;

import io.kubepods.Repository;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the queries in the README and the manual. */
final class ManualQueries {
    private static final Pattern BLOCK = Pattern.compile("(?s)```promql\n(.*?)\n *```");

    /** A call in a sentence, or the value of a key in YAML. An ellipsis marks a call that is not complete. */
    private static final Pattern ELSEWHERE =
            Pattern.compile("(?:`|expr: '|query: )([a-z_]+(?: by | without )?\\([^`'…\n]*kubepods_[^`'…\n]*)[`'\n]");

    private ManualQueries() {}

    /** The queries of all pages. */
    static List<String> all() throws IOException {
        try (Stream<Path> manual = Files.walk(Repository.path("docs"))) {
            return Stream.concat(Stream.of(Repository.path("README.md")), manual)
                    .filter(file -> file.toString().endsWith(".md"))
                    .flatMap(page -> Stream.concat(inBlocks(page), find(ELSEWHERE, page)))
                    .toList();
        }
    }

    /** The queries in the page's blocks of PromQL, each with its comment. */
    static Stream<String> inBlocks(Path page) {
        return find(BLOCK, page).flatMap(block -> Stream.of(block.split("\n\n", -1)));
    }

    private static Stream<String> find(Pattern pattern, Path page) {
        try {
            return pattern.matcher(Files.readString(page)).results().map(match -> match.group(1));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
