/** Small formats of text that several packages need. */
@NullMarked
package io.kubepods.agent.text;

import org.jspecify.annotations.NullMarked;
