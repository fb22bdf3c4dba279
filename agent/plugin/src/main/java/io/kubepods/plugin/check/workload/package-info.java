/** Judges a workload as a whole: its revisions, its rollout, its schedule and its autoscaler. */
@NullMarked
package io.kubepods.plugin.check.workload;

import org.jspecify.annotations.NullMarked;
