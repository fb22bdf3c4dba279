/** What keeps a container from starting: its image, its limit or its configuration. */
@NullMarked
package io.kubepods.plugin.check.start;

import org.jspecify.annotations.NullMarked;
