/** The expected content of the kernel's files for a pod's spec, and findings about differences. */
@NullMarked
package io.kubepods.measure.audit;

import org.jspecify.annotations.NullMarked;
