/** Finds the lines of a container's log that hold the cause of its problem. */
@NullMarked
package io.kubepods.plugin.check.log;

import org.jspecify.annotations.NullMarked;
