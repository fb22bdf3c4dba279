package io.kubepods.lab.node;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Compares the kubelet's series with the agent's. The kubelet's values are up to 15 seconds old. So the agent is scraped before and after,
 * and the kubelet's value must lie between the two. In frozen pods all three are equal.
 */
final class NodeLabComparison {
    /** Both compute seconds from integers, but round in a different order. */
    private static final double ROUNDING = 1e-9;

    /** The memory of the machine and its services is not frozen and changes between the reads. */
    private static final double UNSTEADY = 0.25;

    private int equal;
    private int documented;
    private final List<String> unexplained = new ArrayList<>();

    /**
     * Compares one endpoint.
     *
     * @param both true if the agent must not have series that the kubelet does not have
     */
    void compare(
            NodeLabDifferences accepted,
            Map<NodeLabSeries, Double> kubelet,
            Map<NodeLabSeries, Double> before,
            Map<NodeLabSeries, Double> after,
            boolean both) {
        Set<NodeLabSeries> found = new HashSet<>();
        Set<NodeLabSeries> steady = new HashSet<>(after.keySet());
        steady.retainAll(before.keySet());
        kubelet.forEach((series, value) -> {
            NodeLabSeries ours = steady.contains(series) ? series : accepted.counterpart(series, steady);
            if (ours == null) {
                explain(
                        accepted,
                        series,
                        NodeLabDifferences.Kind.NOT_SERVED,
                        "only the kubelet has " + series + " " + value);
                return;
            }
            found.add(ours);
            double first = Objects.requireNonNull(before.get(ours));
            double last = Objects.requireNonNull(after.get(ours));
            // Some of the kubelet's totals of pressure are in nanoseconds, others in microseconds.
            boolean isInNanos =
                    series.name().contains(".psi.") && isBetween(value / 1_000, first, last, tolerance(series));
            if (!isInNanos && !isBetween(value, first, last, tolerance(series))) {
                String values = value + " in the kubelet, " + first + " and then " + last + " in the agent";
                explain(accepted, series, NodeLabDifferences.Kind.OTHER_VALUE, series + " is " + values);
            } else if (ours.equals(series)) {
                equal++;
            } else {
                documented++;
            }
        });
        if (both) {
            after.keySet().stream()
                    .filter(series -> !found.contains(series))
                    .forEach(series -> explain(
                            accepted, series, NodeLabDifferences.Kind.ONLY_HERE, "only the agent has " + series));
        }
    }

    private static double tolerance(NodeLabSeries series) {
        boolean isFrozen =
                !series.label("id").matches("/|/system.*") && !series.name().startsWith("node");
        return isFrozen || series.name().endsWith("_total") ? ROUNDING : UNSTEADY;
    }

    private static boolean isBetween(double value, double first, double last, double tolerance) {
        double slack = Math.abs(value) * tolerance;
        return value >= Math.min(first, last) - slack && value <= Math.max(first, last) + slack;
    }

    private void explain(
            NodeLabDifferences accepted, NodeLabSeries series, NodeLabDifferences.Kind kind, String sentence) {
        if (accepted.accepts(series, kind)) {
            documented++;
        } else {
            unexplained.add(sentence);
        }
    }

    List<String> unexplained() {
        return unexplained;
    }

    @Override
    public String toString() {
        return "compared " + (equal + documented + unexplained.size()) + " series with the kubelet's: " + equal
                + " equal, " + documented + " differ as documented, " + unexplained.size() + " differ otherwise";
    }
}
