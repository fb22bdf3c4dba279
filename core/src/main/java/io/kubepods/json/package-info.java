/** Types that let a client read the JSON of a newer agent. */
@NullMarked
package io.kubepods.json;

import org.jspecify.annotations.NullMarked;
