package io.kubepods.dashboards.rules;

/** A placeholder in a rule, which {@code _rules.tpl} fills from the chart's values. deploy/rules has the defaults. */
enum ChartMark {
    /** More matchers that select namespaces, each after a comma. */
    NAMESPACES(""),
    /** More labels to drop, each after a comma. */
    NODE_LABELS(""),
    /** How long a warning keeps firing after its series has ended. */
    HOLD(Queries.LONG),
    /** A regular expression for the name of the agents' DaemonSet. */
    DAEMON_SET(".*kubepods-exporter.*"),
    /** Grafana's address, without a last slash. If there is none, the chart removes the link. */
    GRAFANA("");

    private final String defaultText;

    ChartMark(String defaultText) {
        this.defaultText = defaultText;
    }

    static String fillWithDefaults(String marked) {
        String text = marked;
        for (ChartMark mark : values()) {
            text = text.replace(mark.toString(), mark.defaultText);
        }
        return text;
    }

    @Override
    public String toString() {
        return "<<" + name() + ">>";
    }
}
