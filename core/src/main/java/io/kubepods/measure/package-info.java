/** Turns the numbers of the kernel into what is known about each container, pod and node. */
@NullMarked
package io.kubepods.measure;

import org.jspecify.annotations.NullMarked;
