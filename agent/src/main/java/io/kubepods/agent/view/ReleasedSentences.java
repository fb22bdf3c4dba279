package io.kubepods.agent.view;

import io.kubepods.diagnosis.Cause;
import io.kubepods.diagnosis.Edit;
import io.kubepods.diagnosis.Problem;
import io.kubepods.diagnosis.Raise;
import io.kubepods.diagnosis.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the cause and the steps in the sentences of released agents. Those up to the commit 1ed7e784 send neither, and that of 40012ceb sends the
 * words around a raise. These words never change. No other code may parse a problem's sentences.
 */
public final class ReleasedSentences {
    private static final String SETTING = "(?:spec\\.resources\\.)?(?:limits|requests)\\.(?:cpu|memory)";
    private static final String VALUE = SETTING + "(?: from \\w+)? to \\d\\w*";

    /** A check that has its own value writes "to" without "from", which does not match. */
    private static final Pattern RAISE = Pattern.compile("(?<=[Rr]aise) (?:its |the pod's )?(" + SETTING + ")"
            + "(?: from \\w+ to \\w+(?:(?:,| and) " + VALUE + ")*|(?! to ))");

    private static final Pattern EXIT_CODE = Pattern.compile("code (\\d+)");
    private static final String OR_RAISE = ", or raise";
    private static final String ESTIMATE = " The value is an estimate, so look again afterwards.";
    private static final String NOT_YET = " kubectl kubepods advise has a value after ten minutes.";

    private ReleasedSentences() {}

    public static Problem read(Problem problem, String fix, List<Edit> edits) {
        Problem.Builder result = problem.toBuilder().cause(cause(problem, fix));
        String words = fix.replace(ESTIMATE, "").replace(NOT_YET, "");
        Matcher phrase = RAISE.matcher(words);
        if (problem.resource() == null || !phrase.find()) {
            return result.fix(fix, edits).build();
        }
        Raise raise = Raise.of(phrase.group(1));
        if (!edits.isEmpty() && !raise.isAmong(edits)) {
            return result.fix(fix, edits).build(); // the raise is only the second choice
        }
        return result.fix(steps(
                        words.substring(0, phrase.start()),
                        raise.with(edits, source(fix, edits)),
                        words.substring(phrase.end())))
                .build();
    }

    /**
     * @param lead the words before the setting, such as "Delete them, or raise"
     * @param rest the words after the values, such as ", or find out what fills the memory."
     */
    static List<Step> steps(String lead, Raise raise, String rest) {
        int lastStop = lead.lastIndexOf(". ");
        String before = lead.substring(0, lastStop + 1);
        Raise.When when = when(lead.substring(lastStop + 1).strip());
        if (lead.endsWith(OR_RAISE)) {
            before = lead.substring(0, lead.length() - OR_RAISE.length()) + ".";
        }
        String after = rest.replaceFirst("^,? or ", "Or ")
                .replaceFirst("^, and then ", "Then raise ")
                .replaceFirst("^ and ", "Also raise ")
                .replaceFirst("^(,[^.]*)?\\. ?", ""); // any other clause only explains the raise
        List<Step> steps = new ArrayList<>(List.of(new Step.Advice(before), raise.when(when), new Step.Advice(after)));
        steps.removeIf(new Step.Advice("")::equals);
        return steps;
    }

    private static Raise.When when(String lead) {
        if (lead.endsWith(OR_RAISE) || lead.startsWith("If it needs")) {
            return Raise.When.IF_NEEDED;
        }
        if (lead.startsWith("If ")) {
            return Raise.When.IF_NOT_ENOUGH;
        }
        return lead.startsWith("To gain time") ? Raise.When.TO_GAIN_TIME : Raise.When.NOW;
    }

    private static Raise.Source source(String fix, List<Edit> edits) {
        if (edits.isEmpty()) {
            return fix.contains(NOT_YET) ? Raise.Source.NOT_YET : Raise.Source.NONE;
        }
        return fix.contains(ESTIMATE) ? Raise.Source.ESTIMATE : Raise.Source.ADVICE;
    }

    private static Cause cause(Problem problem, String fix) {
        if (fix.startsWith("Give the heap more room with")) {
            return Cause.of(Cause.Kind.HEAP_EXHAUSTED);
        }
        if (problem.time() == null) {
            return Cause.UNKNOWN;
        }
        if (fix.startsWith("Let it write less")) {
            return Cause.of(Cause.Kind.OWN_STORAGE_LIMIT);
        }
        if (problem.title().startsWith("OOM")) {
            return new Cause(Cause.Kind.MEMORY_LIMIT, problem.title());
        }
        Matcher code = EXIT_CODE.matcher(problem.title());
        return code.find() ? new Cause(Cause.Kind.EXIT_CODE, code.group(1)) : Cause.UNKNOWN;
    }
}
