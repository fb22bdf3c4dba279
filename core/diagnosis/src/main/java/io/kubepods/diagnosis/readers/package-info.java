/**
 * Reads the files that only the diagnosis needs into each container's ContainerDiagnostics. Start at DiagnosisReaders.
 *
 * <h2>Terms</h2>
 *
 * A <em>tick</em> is the sampler's round of reads, once a second. A <em>sample</em> is the larger round for a scrape or
 * a report. A <em>hit</em> is one time that a memory limit was reached. {@code now} is a {@link System#nanoTime()}.
 */
@NullMarked
package io.kubepods.diagnosis.readers;

import org.jspecify.annotations.NullMarked;
