/**
 * Recommended requests and limits: numbers in, values out.
 * {@link io.kubepods.advice.Advice} observes, {@link io.kubepods.advice.PodSizer} decides.
 */
@NullMarked
package io.kubepods.advice;

import org.jspecify.annotations.NullMarked;
