/** Makes text from pods, processes and servers safe to show to people. */
@NullMarked
package io.kubepods.agent.text;

import org.jspecify.annotations.NullMarked;
