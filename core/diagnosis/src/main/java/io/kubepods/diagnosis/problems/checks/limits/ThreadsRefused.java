package io.kubepods.diagnosis.problems.checks.limits;

import static io.kubepods.diagnosis.problems.HumanUnits.duration;

import io.kubepods.diagnosis.problems.Check;
import io.kubepods.diagnosis.problems.Facts;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.measure.limits.Limits.Refusal;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reports that the kernel has refused a new thread or process at the pids.max of a container, a pod or all pods. */
public final class ThreadsRefused implements Check {
    public static final String ID = "threads_refused";

    private static final long RECENT_SECONDS = 300;

    /** The highest age of a refusal that explains a termination, or that may have hit any pod of the node. */
    private static final long JUST_NOW_SECONDS = 60;

    @Override
    public Kind kind() {
        return new Kind(
                ID,
                Scope.POD_AND_CONTAINERS,
                "The kernel refused a new thread or process at the `pids.max` of the container, of its pod, or of all pods. After five minutes"
                        + " without a refusal this is only a note.",
                "Look for a leak of threads. Zombie processes count too, and an init process removes them. The node's operator can raise the limit.",
                Set.of(ThreadsNearLimit.class));
    }

    @Override
    public Result run(Facts facts) {
        Refusal refusal = facts.container() == null ? refusalAtSharedLimit(facts) : ownRefusal(facts);
        if (refusal == null) {
            return Result.FINE;
        }
        String level = Objects.requireNonNullElse(refusal.level(), "");
        boolean isOfAnyPod = !refusal.isOwn() && level.equals(Refusal.NODE);
        Long secondsAgo = refusal.secondsAgo();
        long maxAgeSeconds = isOfAnyPod || facts.end() != null ? JUST_NOW_SECONDS : RECENT_SECONDS;
        boolean isRecent = secondsAgo != null && secondsAgo <= maxAgeSeconds;
        if (isOfAnyPod && !isRecent) {
            return Result.FINE;
        }
        String when =
                secondsAgo == null ? "before the agent started" : duration(Duration.ofSeconds(secondsAgo)) + " ago";
        int severityIfRecent = isOfAnyPod ? 40 : 65;
        Problem.Builder problem = Problem.titled(title(level, refusal.limit(), isOfAnyPod))
                .severity(isRecent ? severityIfRecent : 0)
                .evidence("The kernel last refused a thread or process " + when + " (pids.events).")
                .evidence(isOfAnyPod ? "It does not count which pod had asked." : "")
                .fix(fix(level))
                .fixedBy(level.equals(Refusal.NODE) ? Problem.OPERATOR : Problem.OWNER);
        return Result.of(Zombies.addTo(problem, facts, refusal.limit(), !level.equals(Refusal.CONTAINER)));
    }

    private static @Nullable Refusal ownRefusal(Facts facts) {
        Refusal refusal = facts.measured().limitsOrUnknown().refusal();
        return refusal != null && refusal.isOwn() ? refusal : null;
    }

    private static @Nullable Refusal refusalAtSharedLimit(Facts facts) {
        return facts.running().stream()
                .flatMap(each -> Stream.ofNullable(each.limitsOrUnknown().refusal()))
                .filter(each -> !each.isOwn())
                .findFirst()
                .orElse(null);
    }

    private static String title(String level, @Nullable Long max, boolean isOfAnyPod) {
        String limit = max == null ? "limit" : "limit of " + max;
        String where = switch (level) {
            case Refusal.CONTAINER -> "its own " + limit;
            case Refusal.POD -> "the pod's " + limit;
            case Refusal.NODE -> "the " + limit + " that all pods share";
            default -> "a limit";
        };
        return (isOfAnyPod ? "the node refuses new threads at " : "was refused new threads at ") + where
                + " (pids.max)";
    }

    static String fix(String level) {
        String leak = "Look for a leak of threads";
        return switch (level) {
            case Refusal.CONTAINER ->
                leak
                        + ", or ask the node's operator to raise the container's pids.max. The runtime sets it: see CRI-O's pids_limit, or systemd's DefaultTasksMax.";
            case Refusal.POD ->
                leak + ", or ask the node's operator to raise podPidsLimit in the kubelet's configuration.";
            case Refusal.NODE ->
                "Find the pod with the most threads, and set podPidsLimit in the kubelet's configuration.";
            default -> leak + ", and compare it with the pids.max of the container and the pod.";
        };
    }
}
