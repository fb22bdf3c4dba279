/** Finds the lines of a container's log that hold the cause of its problem. */
@NullMarked
package io.kubepods.plugin.log;

import org.jspecify.annotations.NullMarked;
