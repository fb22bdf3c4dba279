/** What the tests of all modules share. */
@NullMarked
package io.kubepods;

import org.jspecify.annotations.NullMarked;
