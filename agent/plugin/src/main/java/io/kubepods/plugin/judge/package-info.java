/** Turns a snapshot into verdicts, for all commands. Nothing here sends a request or reads a clock. */
@NullMarked
package io.kubepods.plugin.judge;

import org.jspecify.annotations.NullMarked;
