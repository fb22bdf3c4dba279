/** What is known about the JVM, Node.js, .NET or Go in a container. Text goes in, but only numbers are kept, because it can hold secrets. */
@NullMarked
package io.kubepods.model.runtime;

import org.jspecify.annotations.NullMarked;
