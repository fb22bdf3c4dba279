package io.kubepods.plugin.objects;

import io.kubepods.diagnosis.problems.ObjectRef;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes commands for a POSIX shell. No name or value can change what a command does. */
public final class Kubectl {
    private static final Pattern PLAIN = Pattern.compile("[\\w@%+=:,./-]+");

    private Kubectl() {}

    /** Returns "kubectl verb kind/name -n namespace flags". The verb is not quoted, so it must be our own words. */
    public static String command(String verb, ObjectRef object, String... flags) {
        String type =
                object.kind().equals("Deployment") ? "deploy" : object.kind().toLowerCase(Locale.ROOT);
        return "kubectl " + verb + " " + quoted(type + "/" + object.name()) + " -n " + quoted(object.namespace())
                + arguments(List.of(flags));
    }

    public static String logs(ObjectRef pod, String container, boolean isPrevious) {
        return "kubectl logs" + arguments(List.of(pod.name(), "-n", pod.namespace(), "-c", container))
                + (isPrevious ? " --previous" : "");
    }

    public static String describeNode(String name) {
        return "kubectl describe node " + quoted(name);
    }

    /** Returns the words, quoted for the shell, each after a space. */
    public static String arguments(List<String> words) {
        return words.stream().map(word -> " " + quoted(word)).collect(Collectors.joining());
    }

    static String quoted(String word) {
        return PLAIN.matcher(word).matches() ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
