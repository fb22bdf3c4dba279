/** What the machine does to pods: a hypervisor takes CPU time, a disk is busy, or a program kills for memory. */
@NullMarked
package io.kubepods.measure.host;

import org.jspecify.annotations.NullMarked;
