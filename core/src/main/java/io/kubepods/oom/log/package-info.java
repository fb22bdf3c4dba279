/** OOM reports in the kernel log (/dev/kmsg). Start at OomLogReader. */
@NullMarked
package io.kubepods.oom.log;

import org.jspecify.annotations.NullMarked;
