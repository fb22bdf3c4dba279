/** Decides whether a probe has killed a container, and how to fix a probe that fails. */
@NullMarked
package io.kubepods.plugin.check.probe;

import org.jspecify.annotations.NullMarked;
