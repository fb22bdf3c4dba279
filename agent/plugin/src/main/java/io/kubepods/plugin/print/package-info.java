/** Prints answers as text. */
@NullMarked
package io.kubepods.plugin.print;

import org.jspecify.annotations.NullMarked;
