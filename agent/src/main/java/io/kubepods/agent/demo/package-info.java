/**
 * Simulates a small node as plain files, to try the agent without a cluster. Start at {@code DemoNode}.
 *
 * <h2>Terms</h2>
 *
 * <p>Time moves in <em>periods</em> of the CPU quota, which last 100 ms. A <em>peak</em> is 400 ms of high load, twice
 * a minute. The <em>tour</em> is the pods of the namespace web, which the demo presents as examples.
 */
@NullMarked
package io.kubepods.agent.demo;

import org.jspecify.annotations.NullMarked;
