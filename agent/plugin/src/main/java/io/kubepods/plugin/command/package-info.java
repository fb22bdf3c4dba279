/** Writes the kubectl commands and patches that apply a fix. */
@NullMarked
package io.kubepods.plugin.command;

import org.jspecify.annotations.NullMarked;
