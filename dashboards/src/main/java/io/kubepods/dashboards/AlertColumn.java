package io.kubepods.dashboards;

import static io.kubepods.dashboards.Mapping.ofPattern;
import static io.kubepods.dashboards.Mapping.text;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The column "Alert": an alert's name, and its reason if the name says little. Grafana joins the {@link #LABELS} with
 * commas (left), and a value mapping replaces that text by a readable one (right).
 *
 * <pre>
 * KubepodsOomLoop,oom_killed,container_limit,true   OomLoop: maybe a leak
 * KubepodsOomLoop,oom_killed,container_limit,       OomLoop: container limit
 * KubepodsReclaiming,reclaiming,,                   Reclaiming
 * </pre>
 */
final class AlertColumn {
    /** The labels that make up the column. Grafana leaves out a label that no alert has, so the patterns cannot count commas. */
    static final List<Column> LABELS = Stream.of("alertname", "problem", "cause", "leak")
            .map(Column::hiddenLabel)
            .toList();

    /** Matches a name that says little, and all labels before the last one that has a value. */
    private static final String BEFORE_REASON = "^Kubepods(Oom\\w*|PodDown|Problem|AgentImpaired),(?:.*,)?";

    static final Column COLUMN =
            Column.joined("Alert", 245, LABELS.toArray(Column[]::new)).colored(mappings());

    private AlertColumn() {}

    private static List<Object> mappings() {
        List<Object> mappings = new ArrayList<>();
        mappings.add(ofPattern("^Kubepods(\\w+),.*true$", text("$1: maybe a leak"))); // the label leak is true
        mappings.add(ofPattern("^Kubepods(\\w+),.*,overloaded,*$", text("$1: overloaded")));
        // The workload in this row makes others wait. It is not a victim.
        mappings.add(ofPattern("^Kubepods(Node\\w+),(?:.*,)?workload,*$", text("$1: culprit")));
        mappings.add(reason("([^,_]+)_([^,_]+)", "$2 $3"));
        mappings.add(reason("([^,_]+)_([^,_]+)_([^,_]+)", "$2 $3 $4"));
        mappings.add(reason("([^,_]+)_([^,_]+)_([^,_]+)_([^,_]+)", "$2 $3 $4 $5"));
        mappings.add(reason("([^,]+)", "$2")); // any other reason, unchanged
        mappings.add(ofPattern("^(?:Kubepods)?([^,]*).*$", text("$1"))); // only the name
        return mappings;
    }

    /** Returns a mapping that shows the name and these words. Grafana applies only one mapping, so each number of underscores needs its own. */
    private static Object reason(String reasonPattern, String reasonWords) {
        return ofPattern(BEFORE_REASON + reasonPattern + ",*$", text("$1: " + reasonWords));
    }
}
