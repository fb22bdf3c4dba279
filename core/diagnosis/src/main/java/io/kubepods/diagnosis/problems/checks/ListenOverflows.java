package io.kubepods.diagnosis.problems.checks;

import static io.kubepods.diagnosis.problems.HumanUnits.count;

import io.kubepods.diagnosis.problems.Check;
import io.kubepods.diagnosis.problems.Facts;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Trait;

/** Reports attempts to connect that the kernel dropped, because the program's listen queue was full. */
public final class ListenOverflows implements Check {
    @Override
    public Kind kind() {
        return new Kind(
                        "listen_overflows",
                        Scope.POD,
                        "The kernel dropped attempts to connect, because the program did not accept connections fast enough. If the agent saw a drop in the last hour, the severity is `info`. Otherwise it is only a note.",
                        "Let the program accept connections in a thread of its own, raise its backlog, or start more replicas.")
                .with(Trait.SLOWS_PROGRAM, Trait.OF_NETWORK);
    }

    @Override
    public Result run(Facts facts) {
        Facts.Network network = facts.network();
        Long dropped = network.listenOverflows();
        if (dropped == null || dropped == 0) {
            return network.isHidden()
                    ? Result.unknown("connections", "the agent sees no process of the pod")
                    : Result.FINE;
        }
        return Result.of(Problem.titled("dropped " + count(dropped, "attempt") + " to connect since it started")
                .severity(network.hasRecentOverflows() ? 15 : 0)
                .evidence("The program did not accept connections fast enough, so clients had to try again.")
                .fix("Let it accept them in a thread of its own, or start more replicas."));
    }
}
