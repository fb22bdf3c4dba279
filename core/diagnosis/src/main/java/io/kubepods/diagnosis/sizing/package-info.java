/** Turns the needs of containers, their kills and their runtimes into valid requests and limits. */
@NullMarked
package io.kubepods.diagnosis.sizing;

import org.jspecify.annotations.NullMarked;
