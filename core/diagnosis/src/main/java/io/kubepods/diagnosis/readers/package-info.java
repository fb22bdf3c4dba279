/** Reads the files that only the diagnosis needs, and keeps the results in each container's ContainerDiagnostics. Start at DiagnosisReaders. */
@NullMarked
package io.kubepods.diagnosis.readers;

import org.jspecify.annotations.NullMarked;
