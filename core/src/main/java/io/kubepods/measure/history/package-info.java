/** The last ten minutes of a cgroup, in rings of a fixed size: numbers in, series out. */
@NullMarked
package io.kubepods.measure.history;

import org.jspecify.annotations.NullMarked;
