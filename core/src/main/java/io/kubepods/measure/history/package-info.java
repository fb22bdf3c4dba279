/** Keeps a cgroup's recent values in rings of a fixed size. A <em>span</em> or <em>slot</em> is a fixed interval. */
@NullMarked
package io.kubepods.measure.history;

import org.jspecify.annotations.NullMarked;
