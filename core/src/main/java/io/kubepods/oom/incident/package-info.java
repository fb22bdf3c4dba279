/**
 * Step 4: describes each OOM as an {@link OomIncident}, with the limit that was hit and the details of the kernel log.
 * Start at {@link IncidentRecorder}. The terms are in the package {@code oom}.
 */
@NullMarked
package io.kubepods.oom.incident;

import org.jspecify.annotations.NullMarked;
