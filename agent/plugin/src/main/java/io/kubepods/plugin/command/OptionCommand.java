package io.kubepods.plugin.command;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.find;
import static io.kubepods.agent.kubernetes.kube.KubernetesJson.objects;
import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;
import static io.kubepods.agent.kubernetes.kube.KubernetesJson.texts;

import io.kubepods.diagnosis.problems.Edit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;

/**
 * Writes the command that changes an option of a runtime, such as -Xmx. The command must repeat a whole variable or
 * argument, so it does that only if the text is harmless: no secret can be in it.
 */
final class OptionCommand {
    /** Matches an option that cannot hold a secret: a switch, or an option with a number. */
    private static final Pattern HARMLESS = Pattern.compile(
            "-XX:[+-]\\w+|(-X(mx|ms|mn|ss)|-XX:\\w+=|--max[a-z_-]+=)[\\d.]+[kKmMgG]?|-server|-Dfile\\.encoding=UTF-8");

    /** The variable that a JVM reads after its command line, so that the variable's options win. */
    static final String OVERRIDES_JVM = "_JAVA_OPTIONS";

    private OptionCommand() {}

    /** Returns the command that changes the option where it is set, or else overrides it; empty if neither is safe. */
    static Optional<String> of(TemplateContainer container, Edit edit) {
        String option = edit.field();
        if (!option.startsWith("-")) {
            return Optional.of(edit.to())
                    .filter(to -> to.matches(option + "=\\w+"))
                    .map(to -> setVariable(container, to));
        }
        if (!isHarmless(edit.to())) {
            return Optional.empty();
        }
        JsonNode spec = container.spec();
        boolean isSetAtMostOnce =
                spec.toString().indexOf(option) == spec.toString().lastIndexOf(option);
        return changeInVariable(container, edit)
                .or(() -> changeInArgument(container, edit))
                .filter(_ -> isSetAtMostOnce)
                .or(() -> override(container, edit));
    }

    private static Optional<String> changeInVariable(TemplateContainer container, Edit edit) {
        return objects(container.spec(), "env")
                .filter(each -> text(each, "name").matches("\\w+")
                        && text(each, "value").contains(edit.field())
                        && isHarmless(text(each, "value")))
                .findFirst()
                .map(each -> setVariable(container, text(each, "name") + "=" + replaced(text(each, "value"), edit)));
    }

    private static Optional<String> changeInArgument(TemplateContainer container, Edit edit) {
        for (String list : List.of("command", "args")) {
            List<String> words = texts(container.spec(), list);
            for (int i = 0; i < words.size(); i++) {
                if (words.get(i).startsWith(edit.field())
                        && HARMLESS.matcher(words.get(i)).matches()
                        && !edit.to().contains(" ")) {
                    ArrayNode patch = JsonMapper.shared().createArrayNode();
                    patch.addObject()
                            .put("op", "replace")
                            .put("path", container.pointer() + "/" + list + "/" + i)
                            .put("value", edit.to());
                    return Optional.of(container.workload().kubectl("patch", "--type=json", "-p", patch.toString()));
                }
            }
        }
        return Optional.empty();
    }

    /**
     * Returns the command that sets {@link #OVERRIDES_JVM}, for an option in the image, in a script, or beside a
     * secret. JAVA_TOOL_OPTIONS would replace the image's value, and lose against the command line.
     */
    private static Optional<String> override(TemplateContainer container, Edit edit) {
        JsonNode variable = find(container.spec(), "env", "name", OVERRIDES_JVM);
        boolean isFree = variable.isMissingNode() || isHarmless(text(variable, "value"));
        return edit.field().startsWith("-X") && isFree
                ? Optional.of(setVariable(container, OVERRIDES_JVM + "=" + replaced(text(variable, "value"), edit)))
                : Optional.empty();
    }

    private static boolean isHarmless(String options) {
        return words(options).allMatch(HARMLESS.asMatchPredicate());
    }

    /** Puts the edit's options last, and drops their old values: "-Xmx1g -Xss1m" becomes "-Xss1m -Xmx2g". */
    private static String replaced(String options, Edit edit) {
        Set<String> names = words(edit.to()).map(OptionCommand::optionName).collect(Collectors.toSet());
        return (words(options).filter(word -> !names.contains(optionName(word))).collect(Collectors.joining(" ")) + " "
                        + edit.to())
                .strip();
    }

    private static String optionName(String option) {
        return option.replaceFirst("[\\d.]+\\w?$", "");
    }

    private static Stream<String> words(String options) {
        return Stream.of(options.strip().split("\\s+", -1));
    }

    private static String setVariable(TemplateContainer container, String assignment) {
        return container.workload().kubectl("set env", "-c", container.name(), assignment);
    }
}
