/**
 * System calls and pseudo-files. Errors are returned as negative errno instead of exceptions, and reading an open file
 * allocates nothing.
 *
 * <h2>Terms</h2>
 *
 * A file or directory is <em>kept</em> while its descriptor stays open between reads. A <em>bound</em> directory is
 * kept from its first use, and a <em>passing</em> one never is. A parameter {@code now} is a {@link System#nanoTime()}.
 */
@NullMarked
package io.kubepods.linux.kernel;

import org.jspecify.annotations.NullMarked;
