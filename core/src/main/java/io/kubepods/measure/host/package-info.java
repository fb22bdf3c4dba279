/** What the machine does to pods: a hypervisor takes CPU time, or a program kills for memory. The diagnosis adds busy disks. */
@NullMarked
package io.kubepods.measure.host;

import org.jspecify.annotations.NullMarked;
