package io.kubepods.dashboards;

import java.util.stream.Stream;

/**
 * Queries for what workloads need of one resource, and for when a lower value is safe. They read the time range from hourly series, and the
 * last hours from the series behind those, because a restart of Prometheus may skip an evaluation.
 */
enum Needs {
    CPU("cpu", "cores"),
    MEMORY("memory", "bytes");

    static final String PODS = "workload:kubepods_pods:count{@}";

    private static final String CONTAINER = "workload_container:kubepods_";
    private static final String POD = "workload:kubepods_";
    private static final String WITHHELD = CONTAINER + "recommendation_withheld";
    private static final String OBSERVED =
            "sum_over_time(" + CONTAINER + "recommendation_observed_seconds:sum1h{@}[$__range])";

    /** The factor allows for the kernel's limit, which is rounded down to whole pages. */
    private static final String ABOVE = " > 1.001 * ";

    private final String resource;
    private final String unit;

    Needs(String resource, String unit) {
        this.resource = resource;
        this.unit = unit;
    }

    static String observedSeconds() {
        return OBSERVED + " or 600 * count_over_time(" + CONTAINER + "recommendation_observed:group{@}[1h:10m])";
    }

    static String allWithheld() {
        return highest(WITHHELD, "{@}");
    }

    /**
     * A container's request has no series. A need above its limit, or above the request of its whole pod, is a raise. A request is left out
     * if it could exceed the limit that applies with {@link #limitToWrite}.
     */
    String requestToWrite() {
        String need = highest(name(CONTAINER, "recommended_request"), "{@}");
        String abovePod = need + " > on (@workload) group_left () " + lastPodRequest() + " and " + lastLimit();
        String noLimitToGoWith = withheld("limits") + " unless ignoring (setting, reason) " + lastLimit();
        return "(" + need + ifSafeOrAboveLimit("requests") + " or " + abovePod + ") <= "
                + higher("1.001 * " + lastLimit(), limitNeed()) + " unless ignoring (setting, reason) ("
                + noLimitToGoWith + ")";
    }

    /** No value for a container that runs without a limit. A withheld request stays as it is, so its limit is not lowered either. */
    String limitToWrite() {
        return limitNeed() + ifSafeOrAboveLimit("(requests|limits)") + " unless " + lastLimit() + " == Inf";
    }

    String limitNeed() {
        return highest(name(CONTAINER, "recommended_limit"), "{@}");
    }

    String limit() {
        return name(CONTAINER, "limit") + ":min{@}";
    }

    /** The need as a share of the limit, if that is too low. */
    String lowLimits() {
        return "(" + limitNeed() + ABOVE + limit() + ") / " + limit();
    }

    /** The requests of all pods of a workload together. */
    String requested() {
        return name(POD, "request") + ":sum{@}";
    }

    /** The highest need of the time range, for all pods of a workload together. In the first day, only a need above the requests. */
    String recommended() {
        String need = name(POD, "recommended_request");
        return "(" + PODS + " * " + highest(need, "{@}") + " and on (@workload) " + observedForADay()
                + unlessRaised(lastLimit(), requested() + " / " + PODS) + " or " + PODS + " * " + need + ":max{@} > "
                + requested() + ")";
    }

    String surplus() {
        return requested() + " - on (@workload) " + recommended();
    }

    /** One comparison for both cases, so that the need is read once. */
    private String ifSafeOrAboveLimit(String settings) {
        String safe = observedForADay() + unlessRaised(lastLimit(), lastPodRequest())
                + " unless ignoring (setting, reason) " + withheld(settings);
        return ABOVE + "(0 * (" + safe + ") or " + lastLimit() + ")";
    }

    private String withheld(String settings) {
        return highest(WITHHELD, "{@, setting=~\"" + settings + "." + resource + "\"}");
    }

    /**
     * The only rule for how long a history must be. The kubectl plugin runs it too.
     *
     * <p>The needs must also span 144 steps of ten minutes, because the observed time includes eight hours after each scheduled run. The offset
     * makes sure that {@link #unlessRaised} has values to compare with.
     */
    private String observedForADay() {
        String times = "_over_time(" + CONTAINER + "recommendation_timestamp_seconds:min1h{@}[$__range]";
        String latest = "(time() + 0 * " + name(CONTAINER, "recommended_request") + ":max{@} or max" + times + "))";
        return "(" + OBSERVED + " >= 86400 and " + latest + " - min" + times + " offset 1d) >= 85800)";
    }

    /** The days before a raise say nothing about the release that needed it. */
    private String unlessRaised(String limit, String podRequest) {
        String before = ":last2h{@}[$__range] offset 1d)";
        return " unless on (@workload) " + limit + " > last_over_time(" + name(CONTAINER, "limit") + before
                + " unless on (@workload) " + podRequest + ABOVE + "last_over_time(" + name(POD, "request") + "_per_pod"
                + before;
    }

    Stream<Query> lastValues() {
        return Stream.of(
                Query.line("last:limits." + resource, lastLimit()),
                Query.line("last:requests." + resource, lastPodRequest()),
                Query.line("day:" + resource, observedForADay()));
    }

    static Query lastPods() {
        return Query.line("last:pods", "last_over_time(" + PODS + "[1h])");
    }

    Query highestLimitOfDay() {
        return Query.line("day:limits." + resource, "max_over_time(" + name(CONTAINER, "limit") + ":last2h{@}[1d])");
    }

    /** +Inf for no limit. No value if the container was never scraped while it ran. */
    private String lastLimit() {
        return "(last_over_time(" + limit() + "[1h]) or Inf * " + CONTAINER + "running:group{@} or last_over_time("
                + name(CONTAINER, "limit") + ":last2h{@}[$__range]))";
    }

    private String lastPodRequest() {
        return "(last_over_time(" + requested() + "[1h]) / last_over_time(" + PODS + "[1h]) or last_over_time("
                + name(POD, "request") + "_per_pod:last2h{@}[$__range]))";
    }

    private static String highest(String series, String matchers) {
        return higher(
                "max_over_time(" + series + ":max6h" + matchers + "[$__range])",
                "max_over_time(" + series + ":max" + matchers + "[2h])");
    }

    private static String higher(String one, String other) {
        return "max without (from) (" + one + " or label_replace(" + other + ", \"from\", \"other\", \"\", \"\"))";
    }

    private String name(String level, String setting) {
        return level + resource + "_" + setting + "_" + unit;
    }
}
