package io.kubepods.agent.view;

import io.kubepods.advice.ResourceSetting.Change;
import io.kubepods.report.AdviceReport;
import io.kubepods.report.AdviceReport.Container;
import io.kubepods.report.AdviceReport.Setting;
import io.kubepods.report.AdviceReport.Share;
import io.kubepods.report.PodReport;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Recommended requests and limits as text.
 *
 * <pre>
 * 1 container needs more than it has:
 *   shop/cart-0/cart
 *     limits.cpu 200m → 450m: at least, because it is throttled now
 * </pre>
 */
public final class AdviceText {
    record Group(String heading, Change change, List<Container> containers) {}

    private AdviceText() {}

    public static String of(AdviceReport node) {
        StringBuilder text = new StringBuilder();
        for (Group group : groups(node)) {
            text.append(group.heading() + ":\n");
            group.containers().forEach(each -> container(each, each.changes(group.change()), text));
        }
        String shares = requestedShares(node);
        return text.append(shares.isEmpty() ? "" : shares + "\n")
                .append(unobserved(node))
                .append("`kubepods-exporter explain POD` prints a resources block to copy.\n")
                .toString();
    }

    /** The containers with settings to raise, and then those with settings to lower. Empty groups are left out. */
    static List<Group> groups(AdviceReport node) {
        return Stream.of(group(node, Change.RAISE), group(node, Change.LOWER))
                .filter(group -> !group.containers().isEmpty())
                .toList();
    }

    private static Group group(AdviceReport node, Change change) {
        List<Container> found = new ArrayList<>(node.containers());
        found.removeIf(container -> container.changes(change).isEmpty());
        boolean isOne = found.size() == 1;
        String count = found.size() + (isOne ? " container " : " containers ");
        if (change == Change.RAISE) {
            return new Group(count + (isOne ? "needs more than it has" : "need more than they have"), change, found);
        }
        found.sort(Comparator.comparing(container -> -container.savings()));
        String heading = count + (isOne ? "requests more than it needs" : "request more than they need") + ": "
                + HumanUnits.cores(node.surplusCores()) + " CPU and " + HumanUnits.bytes(node.surplusBytes())
                + " memory together";
        return new Group(heading, change, found);
    }

    static String change(Setting setting) {
        return setting.setting() + " " + Objects.toString(setting.now(), "none") + " → " + setting.recommended();
    }

    /** Says how full the node would be with the recommended requests; "" if that is unknown or nothing changes. */
    static String requestedShares(AdviceReport node) {
        AdviceReport.Shares shares = node.requestedShares();
        Share cpu = shares == null ? null : shares.cpu();
        Share memory = shares == null ? null : shares.memory();
        if (cpu == null || memory == null || (cpu.now() == cpu.recommended() && memory.now() == memory.recommended())) {
            return "";
        }
        boolean hasRoom = cpu.recommended() <= 1 && memory.recommended() <= 1;
        return "With all of these values, the pods request " + share(cpu, "the node's CPU") + " and "
                + share(memory, "its memory") + (hasRoom ? "." : ": more than the node has.");
    }

    private static String share(Share resource, String of) {
        return HumanUnits.percent(resource.recommended()) + " of " + of + " (now " + HumanUnits.percent(resource.now())
                + ")";
    }

    /** Says about how many containers nothing is known; "" if there are none. */
    static String unobserved(AdviceReport node) {
        long unobserved = node.unobserved();
        return unobserved == 0
                ? ""
                : unobserved + (unobserved == 1 ? " container has" : " containers have")
                        + " no recommendation yet. It takes ten minutes without a restart. ";
    }

    private static void container(Container container, List<Setting> changes, StringBuilder text) {
        text.append("  " + TopText.plain(container.podPath() + "/" + container.container()) + "\n");
        for (Setting setting : changes) {
            String reason = Sentences.of(setting.reason());
            text.append("    " + change(setting) + ": " + reason + "\n");
        }
    }

    /** A block to copy into a manifest, with a reason in each line. A limit that the spec does not have is only a comment. */
    static List<String> block(PodReport.Recommended container) {
        List<String> lines = new ArrayList<>();
        Integer minutes = container.observedMinutes();
        lines.add(
                minutes == null
                        ? "  Recommended after its OOM kill:"
                        : "  Recommended from the last " + minutes + " minutes:");
        lines.add("  resources:");
        String before = "";
        for (Setting setting : container.settings()) {
            String[] name = setting.setting().split("\\.", -1);
            if (!name[0].equals(before)) {
                lines.add("    " + name[0] + ":");
                before = name[0];
            }
            String value = setting.recommended();
            String now = Objects.toString(setting.now(), "");
            String reason = Sentences.of(setting.reason());
            boolean isGood = setting.change() == null && !now.isEmpty();
            boolean isOptional = now.isEmpty() && name[0].equals("limits");
            String comment;
            if (isGood) {
                String need = setting.need();
                comment = reason.isEmpty() ? "as now" : "as now; needs " + need + ": " + reason;
            } else if (isOptional) {
                comment = "only if you want a limit; " + reason;
            } else {
                comment = (now.isEmpty() ? "none now; " : "now " + now + "; ") + reason;
            }
            lines.add(String.format(
                    "      %-14s # %s",
                    (isOptional ? "# " : "") + name[1] + ": " + (value.matches("\\d+") ? '"' + value + '"' : value),
                    comment));
        }
        container.notes().forEach(note -> lines.add("  " + Sentences.of(note)));
        return lines;
    }
}
