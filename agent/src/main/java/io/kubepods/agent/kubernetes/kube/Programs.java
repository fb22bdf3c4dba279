package io.kubepods.agent.kubernetes.kube;

import java.io.File;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Finds programs as Go's exec.LookPath does. */
final class Programs {
    private Programs() {}

    static boolean isPath(String command) {
        return command.indexOf('/') >= 0 || command.contains(File.separator);
    }

    /**
     * Returns the executable file of a command, and does not resolve links. Skips relative directories of PATH, because
     * they would run whatever lies in the current directory.
     */
    static Optional<Path> find(String command, UnaryOperator<String> environment) {
        Stream<String> places = isPath(command)
                ? Stream.of(command)
                : list(environment.apply("PATH"))
                        .filter(directory -> new File(directory).isAbsolute())
                        .map(directory -> new File(directory, command).getPath());
        String suffixes = environment.apply("PATHEXT"); // on Windows
        return places.flatMap(place -> Stream.concat(list(suffixes).map(place::concat), Stream.of(place)))
                .map(File::new)
                .filter(file -> file.isFile() && file.canExecute())
                .map(file -> file.toPath().normalize())
                .findFirst();
    }

    /** The entries of a variable such as PATH. */
    static Stream<String> list(String variable) {
        return Stream.of(variable.split(File.pathSeparator, -1)).filter(entry -> !entry.isEmpty());
    }
}
