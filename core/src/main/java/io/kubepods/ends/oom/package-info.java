/**
 * OOM kills: how many, in which container, and which limit caused them. Start at OomLedger. OomAttribution decides the container, and
 * OomLimit the cause.
 * The numbers come from memory.events only. The kernel log adds details but loses records, so nothing is counted from it.
 *
 * <p>Objects with state are only used by the thread that holds the sampler's lock.
 */
@NullMarked
package io.kubepods.ends.oom;

import org.jspecify.annotations.NullMarked;
