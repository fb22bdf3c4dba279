/**
 * System calls and pseudo files. Errors are returned as negative errno instead of exceptions, and reading an open file allocates nothing.
 */
@NullMarked
package io.kubepods.linux.kernel;

import org.jspecify.annotations.NullMarked;
