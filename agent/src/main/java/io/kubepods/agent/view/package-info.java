/** Renders core's reports as JSON, text and HTML, and has their sentences. */
@NullMarked
package io.kubepods.agent.view;

import org.jspecify.annotations.NullMarked;
