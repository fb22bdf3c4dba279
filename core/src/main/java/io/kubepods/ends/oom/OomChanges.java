package io.kubepods.ends.oom;

/** What must be done again, because the OOM counts have changed. */
final class OomChanges {
    /** True if a count has changed since the state was last saved. Cgroups without OOMs come and go without a save. */
    boolean isUnsaved;

    /** True if other series may have to be exported. */
    boolean seriesChanged;
}
