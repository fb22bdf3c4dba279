/** Helpers for text that several packages need: a reader of PEM, and a filter for unsafe characters. */
@NullMarked
package io.kubepods.agent.text;

import org.jspecify.annotations.NullMarked;
