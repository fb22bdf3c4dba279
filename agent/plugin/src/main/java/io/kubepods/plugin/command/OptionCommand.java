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

/** Writes the command that changes an option of a runtime. It must repeat a whole variable or argument, so it does that only if no secret can be in it. */
final class OptionCommand {
    /** A switch, or an option with a number. */
    private static final Pattern HARMLESS = Pattern.compile(
            "-XX:[+-]\\w+|(-X(mx|ms|mn|ss)|-XX:\\w+=|--max[a-z_-]+=)[\\d.]+[kKmMgG]?|-server|-Dfile\\.encoding=UTF-8");

    /** A JVM reads this after its command line. */
    static final String OVERRIDES_JVM = "_JAVA_OPTIONS";

    private OptionCommand() {}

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
        boolean isSetOnce = spec.toString().indexOf(option) == spec.toString().lastIndexOf(option);
        return inVariable(container, edit)
                .or(() -> inArgument(container, edit))
                .filter(_ -> isSetOnce)
                .or(() -> override(container, edit));
    }

    private static Optional<String> inVariable(TemplateContainer container, Edit edit) {
        return objects(container.spec(), "env")
                .filter(each -> text(each, "name").matches("\\w+")
                        && text(each, "value").contains(edit.field())
                        && isHarmless(text(each, "value")))
                .findFirst()
                .map(each -> setVariable(container, text(each, "name") + "=" + replaced(text(each, "value"), edit)));
    }

    private static Optional<String> inArgument(TemplateContainer container, Edit edit) {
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

    /** For an option in the image, in a script, or beside a secret. JAVA_TOOL_OPTIONS would replace that of the image, and lose against the command line. */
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

    private static String replaced(String options, Edit edit) {
        Set<String> names = words(edit.to()).map(OptionCommand::name).collect(Collectors.toSet());
        return (words(options).filter(word -> !names.contains(name(word))).collect(Collectors.joining(" ")) + " "
                        + edit.to())
                .strip();
    }

    private static String name(String option) {
        return option.replaceFirst("[\\d.]+\\w?$", "");
    }

    private static Stream<String> words(String options) {
        return Stream.of(options.strip().split("\\s+", -1));
    }

    private static String setVariable(TemplateContainer container, String assignment) {
        return container.workload().kubectl("set env", "-c", container.name(), assignment);
    }
}
