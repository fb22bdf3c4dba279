package io.kubepods.diagnosis.tracking;

import io.kubepods.diagnosis.problems.Bug;
import io.kubepods.diagnosis.readers.Measurer;
import io.kubepods.diagnosis.sizing.Advisor;
import io.kubepods.measure.Thresholds;
import io.kubepods.measure.node.NodeModel;
import io.kubepods.model.kubelet.Pod;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What each {@link NodeDiagnosis} of an agent reads.
 *
 * @param pods finds a pod by its uid; null if the API does not have it
 * @param onFailure is called for each check that throws
 */
public record DiagnosisInputs(
        NodeModel model,
        Measurer measurer,
        Advisor advisor,
        Function<String, @Nullable Pod> pods,
        Function<@Nullable Pod, Thresholds> thresholds,
        Consumer<Bug> onFailure) {}
