/** Selects and groups verdicts for explain, top, incidents and the gate. */
@NullMarked
package io.kubepods.plugin.answers;

import org.jspecify.annotations.NullMarked;
