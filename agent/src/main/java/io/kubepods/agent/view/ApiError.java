package io.kubepods.agent.view;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The JSON of a request that failed.
 *
 * @param nearest existing names that resemble an unknown one
 */
record ApiError(String error, @Nullable List<String> nearest) {}
