/**
 * Recommended requests and limits of one container: numbers in, values out.
 * {@link io.kubepods.advice.Advice} observes, {@link io.kubepods.advice.Recommendation} decides.
 */
@NullMarked
package io.kubepods.advice;

import org.jspecify.annotations.NullMarked;
