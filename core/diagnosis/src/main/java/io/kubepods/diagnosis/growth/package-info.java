/** Finds memory and disks that grow steadily: numbers in, a trend out. Start at {@link io.kubepods.diagnosis.growth.FloorHistory}. */
@NullMarked
package io.kubepods.diagnosis.growth;

import org.jspecify.annotations.NullMarked;
