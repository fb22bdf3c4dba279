package io.kubepods.agent.contract;

import static org.junit.jupiter.api.Assertions.fail;

import io.kubepods.Repository;
import io.kubepods.agent.view.NearestNames;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * One part of what users of released versions rely on: a golden file below {@code src/test/resources/contract}, one entry a line, and
 * the entries that this version offers.
 *
 * <p>A new entry fails no test. {@code ./mvnw verify -Dcontract.update} adds it before a release. An entry that is gone fails until its
 * line is removed by hand.
 */
public final class Contract {
    private static final boolean UPDATE = Boolean.getBoolean("contract.update");
    private static final Path DIRECTORY = Repository.path("agent/src/test/resources/contract");

    private final Path file;
    private final String broken;
    private final String consequence;
    private final Set<String> promised;
    private final Set<String> offered = new TreeSet<>();

    /**
     * @param broken a sentence for an entry that is gone; %s is the entry
     * @param consequence a sentence that says whom this breaks
     */
    public Contract(String file, String broken, String consequence) {
        this.file = DIRECTORY.resolve(file);
        this.broken = broken;
        this.consequence = consequence;
        try {
            promised = new TreeSet<>(Files.exists(this.file) ? Files.readAllLines(this.file) : Set.of());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Set<String> promised() {
        return Set.copyOf(promised);
    }

    void offer(String entry) {
        offered.add(entry);
    }

    /** Whether more offers can change nothing. While the file is updated, they always can. */
    boolean isKept() {
        return !UPDATE && offered.containsAll(promised);
    }

    public void check() throws IOException {
        Set<String> added = without(offered, promised);
        Set<String> missing = without(promised, offered);
        if (UPDATE) {
            promised.addAll(offered);
            Files.createDirectories(DIRECTORY);
            Files.write(file, promised);
        }
        if (promised.isEmpty()) {
            fail(file + " is empty. Write it with -Dcontract.update.");
        }
        if (!missing.isEmpty()) {
            Set<String> renamed = new TreeSet<>();
            missing.forEach(entry -> renamed.addAll(NearestNames.of(entry, List.copyOf(added))));
            fail(missing.stream().map(broken::formatted).collect(Collectors.joining("\n"))
                    + "\n" + consequence + "\nTo break this promise on purpose, remove the line from agent/" + file
                    + "."
                    + (renamed.isEmpty() ? "" : "\nNew, and perhaps the same under another name: " + renamed));
        }
    }

    private static Set<String> without(Set<String> entries, Set<String> others) {
        Set<String> rest = new TreeSet<>(entries);
        rest.removeAll(others);
        return rest;
    }
}
