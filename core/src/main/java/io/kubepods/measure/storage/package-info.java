/** Disk space of the node and its pods as the kubelet measures it. The diagnosis finds how fast it grows. */
@NullMarked
package io.kubepods.measure.storage;

import org.jspecify.annotations.NullMarked;
