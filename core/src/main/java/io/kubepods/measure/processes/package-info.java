/** Watches the processes and threads of containers for their runtime. */
@NullMarked
package io.kubepods.measure.processes;

import org.jspecify.annotations.NullMarked;
