package io.kubepods.diagnosis.problems.checks;

import static io.kubepods.diagnosis.problems.HumanUnits.percent;

import io.kubepods.diagnosis.problems.Check;
import io.kubepods.diagnosis.problems.Facts;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Trait;

/** Reports a pod that has to send many of its TCP segments again. */
public final class Retransmissions implements Check {
    private static final long MIN_RESENT_SEGMENTS = 1_000;
    private static final double MIN_RESENT_SHARE = 0.02;

    @Override
    public Kind kind() {
        return new Kind(
                        "retransmissions",
                        Scope.POD,
                        "Since it started, the pod has retransmitted at least 1,000 TCP segments, and at least 2 % of all segments that it sent. Attempts to connect do not count.",
                        "Look for lost packets on the way to its clients and servers.")
                .with(Trait.SLOWS_PROGRAM, Trait.OF_NETWORK);
    }

    @Override
    public Result run(Facts facts) {
        Long sent = facts.network().sentSegments();
        Long resent = facts.network().resentSegments();
        if (sent == null || resent == null || resent < MIN_RESENT_SEGMENTS || resent < MIN_RESENT_SHARE * sent) {
            return Result.FINE;
        }
        return Result.of(Problem.titled(
                        "had to send " + percent((double) resent / Math.max(1, sent)) + " of its TCP segments again")
                .severity(15)
                .evidence("It has sent " + sent + " segments since it started, and repeated " + resent + ".")
                .fix("Look for lost packets on the way to its clients and servers.")
                .fixedBy(Problem.OPERATOR));
    }
}
