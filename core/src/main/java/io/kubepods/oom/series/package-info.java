/**
 * Step 5: counts the kills in the series that scrapes export. Every series and page shows these counts.
 * Start at {@link ScrapedOoms}. The terms are in the package {@code oom}.
 */
@NullMarked
package io.kubepods.oom.series;

import org.jspecify.annotations.NullMarked;
