/** Checks that say why a container or a pod ended. */
@NullMarked
package io.kubepods.diagnosis.checks.ends;

import org.jspecify.annotations.NullMarked;
