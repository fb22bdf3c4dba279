/** Reads the pods, workloads and Events that the plugin has fetched. */
@NullMarked
package io.kubepods.plugin.objects;

import org.jspecify.annotations.NullMarked;
