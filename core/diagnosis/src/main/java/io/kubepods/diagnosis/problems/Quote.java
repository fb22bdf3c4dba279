package io.kubepods.diagnosis.problems;

/**
 * A sentence of evidence that quotes a record, such as an Event.
 *
 * @param source identifies the record, so that a second check does not quote it again
 */
public record Quote(String source, String sentence) {
    public static final Quote NONE = new Quote("", "");
}
