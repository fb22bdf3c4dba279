/** The commands of {@code kubectl kubepods}: they fetch, check and print. They load no native library. */
@NullMarked
package io.kubepods.plugin;

import org.jspecify.annotations.NullMarked;
