package io.kubepods.lab.exam;

import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** How well the plugin has answered for one trouble, and why. */
public record Grade(Mark mark, List<String> reasons) {
    public enum Mark {
        RIGHT,
        /** The problem or one of its facts is missing. */
        SILENT,
        WRONG,
        /** The trouble has not happened as its file says. That is a fault of the exam. */
        UNSTAGED;

        String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    static Grade unstaged(String reason) {
        return new Grade(Mark.UNSTAGED, List.of(reason));
    }

    static String score(Map<Trouble, Grade> grades) {
        return "Troubles: " + count(grades, false) + ". Healthy twins: " + count(grades, true) + ".";
    }

    private static String count(Map<Trouble, Grade> grades, boolean twins) {
        List<Mark> marks = grades.entrySet().stream()
                .filter(each -> each.getKey().name().endsWith("-twin") == twins)
                .map(each -> each.getValue().mark)
                .toList();
        return Stream.of(Mark.values())
                .map(mark -> Collections.frequency(marks, mark) + " " + mark.label())
                .collect(Collectors.joining(", "));
    }

    /** Returns a line of the exam's results. */
    String line(String trouble) {
        return String.format(
                        "%-8s %-45s %s",
                        mark.label(), trouble, String.join("; ", reasons).replace('\n', ' '))
                .strip();
    }
}
