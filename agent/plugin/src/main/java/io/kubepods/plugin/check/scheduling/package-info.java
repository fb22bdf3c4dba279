/** Says what a pod without a node waits for. */
@NullMarked
package io.kubepods.plugin.check.scheduling;

import org.jspecify.annotations.NullMarked;
