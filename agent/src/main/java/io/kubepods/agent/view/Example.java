package io.kubepods.agent.view;

/** A container of the demo, with a caption that says what there is to see. */
public record Example(String container, String caption) {}
