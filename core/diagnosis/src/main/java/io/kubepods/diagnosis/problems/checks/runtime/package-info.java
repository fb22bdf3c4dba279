/** Checks of the heaps and threads of language runtimes, such as the JVM, Node.js and Go. */
@NullMarked
package io.kubepods.diagnosis.problems.checks.runtime;

import org.jspecify.annotations.NullMarked;
