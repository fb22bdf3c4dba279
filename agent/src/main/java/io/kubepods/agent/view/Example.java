package io.kubepods.agent.view;

/**
 * A container of the demo that its page explains.
 *
 * @param caption what there is to see
 */
public record Example(String container, String caption) {}
