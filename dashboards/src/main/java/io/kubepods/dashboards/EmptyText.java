package io.kubepods.dashboards;

/** What an empty panel says. It cannot tell a healthy cluster from a profile that lacks its series, so it names that profile. */
final class EmptyText {
    static final String ESSENTIAL = "No data. Needs the profile essential.";
    static final String LEAN = "No data. Needs the profile lean.";
    static final String NONE_IN_ESSENTIAL = "None reported. Needs the profile essential.";
    static final String NONE_IN_LEAN = "None reported. Needs the profile lean.";
    static final String NONE_RECORDED = "None recorded. Needs the profile lean, and the recording rules.";

    private EmptyText() {}
}
