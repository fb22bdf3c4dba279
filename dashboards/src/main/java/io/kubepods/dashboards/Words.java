package io.kubepods.dashboards;

import static io.kubepods.dashboards.GrafanaJson.object;

import io.kubepods.diagnosis.Catalogue;
import io.kubepods.diagnosis.Check;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;

/** What a table says about one kind of problem. Series have only the id. */
record Words(String id, String title, String meaning, String fix) {
    /** About as many characters as fit into a column beside a pod's name. */
    private static final int SHORT = 74;

    private static final Pattern COMMAND = Pattern.compile("`(explain|advise)`");
    private static final Pattern ACRONYM = Pattern.compile("\\b(oom|cpu|io|qos)\\b");
    private static final Pattern LINK = Pattern.compile("\\[([^]]*)]\\([^)]*\\)");

    /** The words of core/PROBLEMS.md. */
    static List<Words> ofPods() {
        return Catalogue.CHECKS.stream().map(Check::kind).map(Words::of).toList();
    }

    private static Words of(Check.Kind kind) {
        String title = ACRONYM.matcher(kind.id().replace('_', ' '))
                .replaceAll(match -> match.group().toUpperCase(Locale.ROOT));
        title = title.substring(0, 1).toUpperCase(Locale.ROOT) + title.substring(1);
        String meaning = firstSentence(kind.when().replaceFirst("^A note\\. ", ""));
        return new Words(kind.id(), title, plain(meaning), plain(kind.remedy()));
    }

    /** The beginning of the fix, for a table with one line for each row: the sentences that fit, or else the first clause. */
    String firstStep() {
        int end = (fix + " ").lastIndexOf(". ", SHORT - 1);
        return end >= 0 ? fix.substring(0, end + 1) : fix.replaceFirst("[,:] .*", ".");
    }

    private static String firstSentence(String text) {
        return text.replaceFirst("\\. .*", ".");
    }

    private static String plain(String markdown) {
        String withCommands = COMMAND.matcher(markdown).replaceAll("kubectl kubepods $1");
        return LINK.matcher(withCommands).replaceAll("$1").replace("`", "");
    }

    /** Grafana's mapping from each id, with a suffix, to a text. */
    static Object mapping(List<Words> all, String suffix, Function<Words, String> text) {
        Map<String, Object> texts = object();
        all.forEach(words -> texts.put(words.id + suffix, object("text", text.apply(words))));
        return object("type", "value", "options", texts);
    }
}
