/** The command line: options, their checks, and the commands. */
@NullMarked
package io.kubepods.agent.cli;

import org.jspecify.annotations.NullMarked;
