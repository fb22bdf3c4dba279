package io.kubepods.diagnosis.problems.checks.limits;

import io.kubepods.diagnosis.problems.Alert;
import io.kubepods.diagnosis.problems.Check;
import io.kubepods.diagnosis.problems.Facts;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Trigger;
import io.kubepods.diagnosis.problems.checks.ListenOverflows;
import io.kubepods.measure.LimitUse;
import io.kubepods.measure.limits.Limits;
import java.util.Set;

/** Reports a container with a process that is near its limit of open files. */
public final class OpenFilesNearLimit implements Check {
    public static final String ID = "open_files_near_limit";

    @Override
    public Kind kind() {
        return new Kind(
                        ID,
                        Scope.RUNNING_CONTAINER,
                        "A process of the container has 90 % of the file descriptors that its limit allows. At the limit, it cannot open files or accept"
                                + " connections. This check needs the privilege level `standard`. Before Linux 6.2, it often needs `full`.",
                        "Look for files and connections that are never closed, or raise the limit with `ulimit -n`.",
                        Set.of(ListenOverflows.class))
                .alerts(Trigger.afterMinutes(Alert.PROBLEM, 4));
    }

    @Override
    public Result run(Facts facts) {
        Limits limits = facts.measured().limitsOrUnknown();
        Limits.OpenFiles files = limits.openFiles();
        double share = files == null ? Double.NaN : LimitUse.share(files.count(), files.limit());
        if (files == null || !LimitUse.isNear(share)) {
            String why = limits.uncheckedFiles();
            return why == null ? Result.FINE : Result.unknown("open files", why);
        }
        Long hardLimit = files.hardLimit();
        String raise = hardLimit != null && hardLimit > files.limit()
                ? "raise its limit with ulimit -n. Its hard limit allows " + hardLimit + "."
                : "raise its hard limit: remove any ulimit -n from its start script, or ask the node's operator to raise LimitNOFILE of containerd or CRI-O.";
        return Result.of(Problem.titled("has " + files.count() + " of at most " + files.limit() + " open files")
                .severity(share >= 1 ? 65 : 55 * share)
                .evidence("The process is " + files.command() + " (pid " + files.pid() + " on the node).")
                .evidence("At the limit, it cannot open files or accept connections: \"Too many open files\".")
                .fix("Look for files and connections that are never closed, or " + raise));
    }
}
