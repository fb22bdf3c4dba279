/** Renders the diagnosis' reports as JSON, text and HTML. The jte templates call the records of this package. */
@NullMarked
package io.kubepods.agent.view;

import org.jspecify.annotations.NullMarked;
