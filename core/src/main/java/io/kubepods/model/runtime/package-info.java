/**
 * What is known about the JVM, Node.js, .NET or Go in a container. Options come in as text, but only their numbers are
 * kept, because the text can hold secrets.
 *
 * <h2>Terms</h2>
 *
 * Settings are <em>proven</em> if the process is known to have them. A heap <em>follows</em> the limit if it is
 * computed from the memory limit. An option's value is NaN if it may be set, but cannot be seen or parsed.
 */
@NullMarked
package io.kubepods.model.runtime;

import org.jspecify.annotations.NullMarked;
