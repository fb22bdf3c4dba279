/** Pods and values, without I/O. */
@NullMarked
package io.kubepods.model;

import org.jspecify.annotations.NullMarked;
