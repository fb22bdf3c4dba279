/** What a container needs, and the requests and limits that are recommended for it, as values. */
@NullMarked
package io.kubepods.advice;

import org.jspecify.annotations.NullMarked;
