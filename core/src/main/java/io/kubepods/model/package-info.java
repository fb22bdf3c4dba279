/** Values without I/O that many packages share: the rules for full lists, and counts that wait for scrapers. */
@NullMarked
package io.kubepods.model;

import org.jspecify.annotations.NullMarked;
