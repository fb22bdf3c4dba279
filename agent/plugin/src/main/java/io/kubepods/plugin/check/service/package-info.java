/** Compares Services with their pods, and finds the Service that a failing pod needs. */
@NullMarked
package io.kubepods.plugin.check.service;

import org.jspecify.annotations.NullMarked;
