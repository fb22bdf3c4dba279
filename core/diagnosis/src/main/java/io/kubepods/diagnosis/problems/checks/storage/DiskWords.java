package io.kubepods.diagnosis.problems.checks.storage;

import static io.kubepods.diagnosis.problems.HumanUnits.bytes;
import static io.kubepods.diagnosis.problems.HumanUnits.duration;

import io.kubepods.diagnosis.problems.Check.Result;
import io.kubepods.diagnosis.problems.Facts;
import io.kubepods.diagnosis.problems.GrowthWords;
import io.kubepods.diagnosis.problems.HumanUnits;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.measure.storage.DiskSpace;
import io.kubepods.measure.storage.PodDisk;
import io.kubepods.measure.storage.Use;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The lookups, phrases and severities that the checks of disk space share. */
final class DiskWords {
    private static final int MAX_PARTS = 3;

    private DiskWords() {}

    static @Nullable PodDisk podDiskOrNull(Facts facts) {
        return facts.diskSpace() == null || facts.pod() == null
                ? null
                : facts.diskSpace().pods().get(facts.pod().uid());
    }

    static Result notMeasured(Facts facts) {
        DiskSpace space = facts.diskSpace();
        return Result.unknown(
                "disk space",
                space == null || space.whyUnknown().isEmpty()
                        ? "the kubelet has not measured it yet"
                        : space.whyUnknown());
    }

    static String amount(long amount, boolean isInodes) {
        return isInodes ? amount + " inodes" : bytes(amount);
    }

    static String rate(Use use, boolean isInodes) {
        return amount(Math.round(use.perSecond() * 60), isInodes) + " a minute";
    }

    static String growth(Use use, boolean isInodes) {
        return use.perSecond() == 0
                ? ""
                : "The use has grown by " + rate(use, isInodes) + " for at least "
                        + duration(Duration.ofSeconds(use.seconds())) + ".";
    }

    /** Formats the time left. Below two minutes it gives no number, because a measurement can be that old. */
    static String in(Duration left) {
        return left.toMinutes() < 2 ? "within minutes" : "in " + GrowthWords.about(left.toSeconds());
    }

    /** Makes the problem a warning if the growth is urgent, and otherwise a note. */
    static Problem.Builder setSeverityByGrowth(Problem.Builder problem, Use.Outlook outlook) {
        return switch (outlook.urgency()) {
            case WARNING -> problem.severity(outlook.left().toMinutes() < 15 ? Problem.WORST_WARNING : 60);
            case UNCLEAR -> problem.severity(0).suspicion(GrowthWords.UNCLEAR);
            case DISTANT -> problem.severity(0);
        };
    }

    static String partsSentence(PodDisk pod, Predicate<PodDisk.Part> which) {
        return listed(pod, which).map(parts -> "It has " + parts + ".").orElse("");
    }

    /** Names the largest parts, and those that grow. */
    static Optional<String> listed(PodDisk pod, Predicate<PodDisk.Part> which) {
        long minBytes = pod.sum(which).amount() / 20;
        List<String> parts = pod.parts().stream()
                .filter(which)
                .filter(part -> part.use().amount() > minBytes || part.use().perSecond() > 0)
                .sorted(Comparator.comparingLong(part -> -part.use().amount()))
                .limit(MAX_PARTS)
                .map(part -> bytes(part.use().amount()) + " in " + place(part))
                .toList();
        return parts.isEmpty() ? Optional.empty() : Optional.of(HumanUnits.listed(parts));
    }

    private static String place(PodDisk.Part part) {
        return switch (part.kind()) {
            case LAYER -> "the files of container " + part.name();
            case LOGS -> "the logs of container " + part.name();
            case EMPTY_DIR -> "volume " + part.name();
        };
    }
}
