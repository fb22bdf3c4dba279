/** Joins an agent's problems with Kubernetes' own evidence: a pod's status, its Events and its workload. Objects in, problems out, without I/O. */
@NullMarked
package io.kubepods.plugin.check;

import org.jspecify.annotations.NullMarked;
