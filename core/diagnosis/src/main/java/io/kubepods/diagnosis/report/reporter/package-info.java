/** Computes the reports from the node's state. */
@NullMarked
package io.kubepods.diagnosis.report.reporter;

import org.jspecify.annotations.NullMarked;
