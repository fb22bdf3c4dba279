/**
 * Adapts the fix for one pod to its workload, and adds commands. A <em>raise</em> is a fix that sets a higher request
 * or limit. An <em>edit</em> is a change of one field, with its new value.
 */
@NullMarked
package io.kubepods.plugin.fix;

import org.jspecify.annotations.NullMarked;
