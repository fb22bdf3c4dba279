/** Open files, threads and /dev/shm as reports and the record of an end have them. The diagnosis measures them. */
@NullMarked
package io.kubepods.measure.limits;

import org.jspecify.annotations.NullMarked;
