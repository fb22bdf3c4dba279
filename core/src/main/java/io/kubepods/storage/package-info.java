/** Disk space of the node and its pods as the kubelet measures it, and how fast it grows. */
@NullMarked
package io.kubepods.storage;

import org.jspecify.annotations.NullMarked;
