package io.kubepods.agent.contract;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Follows the labels __type__ and __unit__ through a valid PromQL expression. With the feature type-and-unit-labels, Prometheus 3.7 gives them to
 * each scraped series. Arithmetic and most functions drop them, but an operator without {@code on} compares them.
 */
final class TypeLabels {
    private enum Result {
        SCALAR,
        TYPED,
        UNTYPED
    }

    private static final Pattern SKIPPED = Pattern.compile("\"[^\"]*\"|\\[[^]]*]|\\boffset \\w+");
    private static final Pattern TOKEN = Pattern.compile("[\\w:.]+|[=!<>]=|\\S");
    private static final Set<String> KEEP_LABELS = Set.of("last_over_time", "topk", "bottomk", "label_replace");

    /** The lowest precedence first. */
    private static final List<Set<String>> OPERATORS = List.of(
            Set.of("or"),
            Set.of("and", "unless"),
            Set.of("==", "!=", "<", "<=", ">", ">="),
            Set.of("+", "-"),
            Set.of("*", "/", "%"),
            Set.of("^"));

    private static final int FIRST_ARITHMETIC = 3;

    private final Deque<String> tokens = new ArrayDeque<>();
    private boolean hasMismatch;

    private TypeLabels(String expression) {
        String rest = SKIPPED.matcher(expression).replaceAll("").replaceAll("\\{[^}]*}", "");
        TOKEN.matcher(rest).results().map(MatchResult::group).forEach(tokens::add);
    }

    /** True if an operator compares these labels, and only one of its sides has them. */
    static boolean hasMismatch(String expression) {
        TypeLabels parser = new TypeLabels(expression);
        parser.operation(0);
        if (!parser.tokens.isEmpty()) {
            throw new IllegalArgumentException("Cannot parse " + parser.tokens + " in " + expression);
        }
        return parser.hasMismatch;
    }

    private Result operation(int level) {
        if (level == OPERATORS.size()) {
            return operand();
        }
        Result left = operation(level + 1);
        while (OPERATORS.get(level).stream().anyMatch(this::take)) {
            boolean computes = take("bool") || level >= FIRST_ARITHMETIC;
            boolean namesLabels = takeLabels("on");
            List.of("ignoring", "group_left", "group_right").forEach(this::takeLabels);
            Result right = operation(level + 1);
            hasMismatch |= !namesLabels && left != right && left != Result.SCALAR && right != Result.SCALAR;
            Result vector = left == Result.SCALAR ? right : left;
            left = computes && vector == Result.TYPED ? Result.UNTYPED : vector;
        }
        return left;
    }

    private Result operand() {
        if (take("(")) {
            return arguments();
        }
        String name = tokens.remove();
        boolean keepsLabels = takeLabels("without") || KEEP_LABELS.contains(name);
        takeLabels("by");
        if (take("(")) {
            Result argument = arguments();
            if (name.equals("time")) {
                return Result.SCALAR;
            }
            return keepsLabels ? argument : Result.UNTYPED;
        }
        if (name.matches("[\\d.]+|Inf")) {
            return Result.SCALAR;
        }
        return name.contains(":") || name.equals("ALERTS") ? Result.UNTYPED : Result.TYPED;
    }

    /** Reads up to the closing parenthesis, and returns the argument that is a vector. */
    private Result arguments() {
        Result vector = Result.SCALAR;
        while (!take(")")) {
            Result next = take(",") ? Result.SCALAR : operation(0);
            vector = next == Result.SCALAR ? vector : next;
        }
        return vector;
    }

    private boolean takeLabels(String keyword) {
        if (!take(keyword)) {
            return false;
        }
        while (!take(")")) {
            tokens.remove();
        }
        return true;
    }

    private boolean take(String token) {
        boolean isNext = token.equals(tokens.peek());
        if (isNext) {
            tokens.remove();
        }
        return isNext;
    }
}
