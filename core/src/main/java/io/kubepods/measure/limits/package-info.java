/** Records of open files, threads and /dev/shm, for reports and terminations. The diagnosis measures the values. */
@NullMarked
package io.kubepods.measure.limits;

import org.jspecify.annotations.NullMarked;
