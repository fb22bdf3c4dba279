package io.kubepods.dashboards;

/**
 * Queries for what workloads need of one resource, and for when a lower value is safe. They read the time range from hourly series, and the
 * last hours from the series behind those, because a restart of Prometheus may skip an evaluation. The kubectl plugin
 * decides the same in {@code RecordedNeeds}.
 *
 * <p>Each {@code {@}} repeats all selected namespaces, and VictoriaMetrics refuses a query above 16 KiB. So selectors that read little and
 * cannot add rows have only {@link #CLUSTER}.
 */
enum NeedQueries {
    CPU("cpu", "cores"),
    MEMORY("memory", "bytes");

    static final String PODS = "workload:kubepods_pods:count{@}";

    static final String CLUSTER = "{cluster=~\"$cluster\"}";

    /** The factor allows for the kernel's limit, which is rounded down to whole pages. */
    static final String ABOVE = " > 1.001 * ";

    private static final String CONTAINER = "workload_container:kubepods_";
    private static final String POD = "workload:kubepods_";
    private static final String WITHHELD = CONTAINER + "recommendation_withheld";
    /** Growth that has ended does not count, because the highest need includes it. */
    private static final String LASTING = ", reason!=\"memory_grows\"";

    private static final String ALL_PODS = POD + "pods:count" + CLUSTER;
    private static final String TIMES = CONTAINER + "recommendation_timestamp_seconds:min1h{@}[$__range]";
    private static final String OBSERVED =
            "sum_over_time(" + CONTAINER + "recommendation_observed_seconds:sum1h{@}[$__range])";

    private final String resource;
    private final String unit;

    NeedQueries(String resource, String unit) {
        this.resource = resource;
        this.unit = unit;
    }

    static String allWithheld() {
        return higher(
                "max_over_time(" + WITHHELD + ":max6h{@" + LASTING + "}[$__range])",
                "max_over_time(" + WITHHELD + ":max{@}[2h])");
    }

    /** A container in a crash loop has no limit in the kernel while it waits. */
    String limit() {
        return "last_over_time(" + name(CONTAINER, "limit") + ":min{@}[10m])";
    }

    /** The current limits that are below the need. */
    String lowLimits() {
        return limit() + " and " + higherLimits();
    }

    /** The needs that are above the current limit. */
    String higherLimits() {
        return highest(name(CONTAINER, "recommended_limit")) + ABOVE + limit() + unlessItCanWait();
    }

    /** The time range may include the days before the limit that an alert has asked for, together with this annotation. */
    String unlessItCanWait() {
        return this == CPU
                ? " unless on (@workload) (kubepods_pod_info{@} and on (@pod) kubepods_pod_accepted{@, problem=\"throttled\"})"
                : "";
    }

    /** Pods whose limit is not just the sum of their containers' limits. */
    String podsWithOwnLimit() {
        String sum = "sum by (@pod) (last_over_time(" + name("kubepods_container_", "limit") + "{@}[10m]))";
        return "abs(max by (@pod) (%s{@}) / %s - 1) > 0.001 or %s{@}"
                .formatted(name("kubepods_pod_", "limit"), sum, name("kubepods_pod_", "recommended_limit"));
    }

    /** The requests of all pods of a workload together. */
    String requested() {
        return name(POD, "request") + ":sum{@}";
    }

    /** The highest need of the time range, for all pods of a workload together. It may be too low to apply. */
    String needed() {
        return "(" + ALL_PODS + " * " + highest(name(POD, "recommended_request")) + ")";
    }

    /** What a workload requests beyond {@link #needed}. Until a lower value is safe, it has a value only if that is negative. */
    String surplus() {
        String requested = name(POD, "request") + ":sum" + CLUSTER;
        String mayLower = observedForADay() + unlessRaised();
        return "(" + requested + " - (" + needed() + " > (0 * " + ALL_PODS + " and on (@workload) (" + mayLower
                + ") or " + requested + ")))";
    }

    /**
     * The needs must also span 144 steps of ten minutes, because the observed time includes eight hours after each scheduled run. The offset
     * makes sure that {@link #unlessRaised} has values to compare with.
     */
    private static String observedForADay() {
        return OBSERVED + " >= 86400 and time() - min_over_time(" + TIMES + " offset 1d) >= 85800";
    }

    /** The days before a raise say nothing about the release that needed it. */
    private String unlessRaised() {
        return " unless on (@workload) " + currentLimit() + " > last_over_time(" + hourlyLimit() + " offset 1d)"
                + " unless on (@workload) " + podRequest() + ABOVE + "last_over_time(" + hourlyPodRequest()
                + " offset 1d)";
    }

    /** Of a running container; +Inf for no limit. */
    private String currentLimit() {
        return "(" + name(CONTAINER, "limit") + ":min" + CLUSTER + " or Inf * " + CONTAINER + "running:group" + CLUSTER
                + ")";
    }

    private String podRequest() {
        return name(POD, "request") + ":sum" + CLUSTER + " / " + ALL_PODS;
    }

    private String hourlyLimit() {
        return name(CONTAINER, "limit") + ":last2h{@}[$__range]";
    }

    private String hourlyPodRequest() {
        return name(POD, "request") + "_per_pod:last2h{@}[$__range]";
    }

    private static String highest(String series) {
        return higher("max_over_time(" + series + ":max6h{@}[$__range])", "max_over_time(" + series + ":max{@}[2h])");
    }

    private static String higher(String one, String other) {
        return "max without (from) (" + one + " or label_replace(" + other + ", \"from\", \"other\", \"\", \"\"))";
    }

    private String name(String level, String setting) {
        return level + resource + "_" + setting + "_" + unit;
    }
}
