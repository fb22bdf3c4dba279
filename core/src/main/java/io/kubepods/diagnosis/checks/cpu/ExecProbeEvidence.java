package io.kubepods.diagnosis.checks.cpu;

import io.kubepods.diagnosis.HumanUnits;
import io.kubepods.diagnosis.Problem;
import io.kubepods.diagnosis.Raise;
import io.kubepods.measure.needs.Resource;
import io.kubepods.measure.node.Measurements;

/** Says so if a throttled container does little but run its exec probe. */
final class ExecProbeEvidence {
    private static final double MOST_OF_OWN_PROCESSES = 0.2;

    /** A server that does not wait for its children has no time of its own either, but it uses more. */
    private static final double MOST_CORES = 0.2;

    private ExecProbeEvidence() {}

    static Problem.Builder addTo(Problem.Builder problem, Measurements.Cpu cpu) {
        Double share = cpu.shareOfOwnProcesses();
        if (share == null || share > MOST_OF_OWN_PROCESSES || cpu.cores() == null || cpu.cores() > MOST_CORES) {
            return problem;
        }
        return problem.evidence("It probably does little but run its exec probe: its own processes have used "
                        + HumanUnits.percent(share) + " of its CPU time.")
                .fix(
                        "Use a cheaper probe, such as httpGet or tcpSocket, or run it less often with a higher periodSeconds.")
                .then(Raise.limit(Resource.CPU).when(Raise.When.IF_NOT_ENOUGH));
    }
}
