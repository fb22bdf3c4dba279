/**
 * Parses OOM kills from the kernel log (/dev/kmsg). Start at {@link OomLogReader}.
 *
 * <h2>Terms</h2>
 *
 * A <em>record</em> is one entry of the log, and a <em>report</em> is the records about one OOM. The <em>victim</em> is
 * the process that the kernel chose. In a <em>group kill</em> (memory.oom.group), its whole cgroup is killed too.
 */
@NullMarked
package io.kubepods.oom.log;

import org.jspecify.annotations.NullMarked;
