/** Says what a pod without a node waits for. */
@NullMarked
package io.kubepods.plugin.scheduling;

import org.jspecify.annotations.NullMarked;
