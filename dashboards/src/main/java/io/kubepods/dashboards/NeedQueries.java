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

    private static final String CLUSTER = "{cluster=~\"$cluster\"}";
    private static final String CONTAINER = "workload_container:kubepods_";
    private static final String POD = "workload:kubepods_";
    private static final String WITHHELD = CONTAINER + "recommendation_withheld";
    /** Growth that has ended does not count, because the highest need includes it. */
    private static final String LASTING = ", reason!=\"memory_grows\"";

    private static final String ALL_PODS = POD + "pods:count" + CLUSTER;
    private static final String TIMES = CONTAINER + "recommendation_timestamp_seconds:min1h{@}[$__range]";
    private static final String OBSERVED =
            "sum_over_time(" + CONTAINER + "recommendation_observed_seconds:sum1h{@}[$__range])";

    /** The factor allows for the kernel's limit, which is rounded down to whole pages. */
    private static final String ABOVE = " > 1.001 * ";

    private final String resource;
    private final String unit;

    NeedQueries(String resource, String unit) {
        this.resource = resource;
        this.unit = unit;
    }

    static String observedSeconds() {
        return OBSERVED + " or 600 * count_over_time(" + CONTAINER + "recommendation_observed:group{@}[1h:10m])";
    }

    static String allWithheld() {
        return higher(
                "max_over_time(" + WITHHELD + ":max6h{@" + LASTING + "}[$__range])",
                "max_over_time(" + WITHHELD + ":max{@}[2h])");
    }

    /** A request is left out if it could exceed the limit that applies with {@link #limitToWrite}. */
    String requestToWrite() {
        String need = highest(name(CONTAINER, "recommended_request"));
        // A container's request has no series. A need above its limit, or above the request of its whole pod, is a
        // raise.
        String podRequestBelowLimit = podRequest() + " < on (@workload) group_right () " + currentLimit();
        String threshold =
                "(0 * " + mayLower("requests") + " or " + podRequestBelowLimit + " or 1.001 * " + lastLimit() + ")";
        String ceiling = higher("1.001 * " + lastLimit(), limitNeed());
        String noLimitToGoWith = withheld("limits") + " unless ignoring (setting, reason) " + lastLimit();
        return need + " > " + threshold + " <= " + ceiling + " unless ignoring (setting, reason) (" + noLimitToGoWith
                + ")";
    }

    /** No value for a container that runs without a limit. A withheld request stays as it is, so its limit is not lowered either. */
    String limitToWrite() {
        String threshold = "(0 * " + mayLower("(requests|limits)") + " or " + lastLimit() + ")";
        return limitNeed() + ABOVE + threshold + " unless " + lastLimit() + " == Inf";
    }

    String limitNeed() {
        return highest(name(CONTAINER, "recommended_limit"));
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

    /** The highest need of the time range, for all pods of a workload together. It may be too low to apply. */
    String needed() {
        return "(" + ALL_PODS + " * " + highest(name(POD, "recommended_request")) + ")";
    }

    /** What a workload requests beyond {@link #needed}. Until a lower value is safe, it has a value only if that is negative. */
    String surplus() {
        String requested = name(POD, "request") + ":sum" + CLUSTER;
        String mayLower = observedForADay("time()") + unlessRaised(currentLimit(), podRequest());
        return "(" + requested + " - (" + needed() + " > (0 * " + ALL_PODS + " and on (@workload) (" + mayLower
                + ") or " + requested + ")))";
    }

    /** Has a value for each container whose settings may be lowered. */
    private String mayLower(String settings) {
        String lastNeed = "(time() + 0 * " + name(CONTAINER, "recommended_request") + ":max" + CLUSTER
                + " or max_over_time(" + TIMES + "))";
        String lastPodRequest = "(" + podRequest() + " or last_over_time(" + hourlyPodRequest() + "))";
        return "(" + observedForADay(lastNeed) + unlessRaised(lastLimit(), lastPodRequest)
                + " unless ignoring (setting, reason) " + withheld(settings) + ")";
    }

    /**
     * The needs must also span 144 steps of ten minutes, because the observed time includes eight hours after each scheduled run. The offset
     * makes sure that {@link #unlessRaised} has values to compare with.
     */
    private static String observedForADay(String timeOfLastNeed) {
        return OBSERVED + " >= 86400 and " + timeOfLastNeed + " - min_over_time(" + TIMES + " offset 1d) >= 85800";
    }

    /** The days before a raise say nothing about the release that needed it. */
    private String unlessRaised(String limit, String podRequest) {
        return " unless on (@workload) " + limit + " > last_over_time(" + hourlyLimit() + " offset 1d)"
                + " unless on (@workload) " + podRequest + ABOVE + "last_over_time(" + hourlyPodRequest()
                + " offset 1d)";
    }

    private String withheld(String settings) {
        String matchers = CLUSTER.replace("}", ", setting=~\"" + settings + "." + resource + "\"}");
        return "(max_over_time(" + WITHHELD + ":max6h" + matchers.replace("}", this == MEMORY ? LASTING + "}" : "}")
                + "[$__range]) or max_over_time(" + WITHHELD + ":max" + matchers + "[2h]))";
    }

    /** Of a running container; +Inf for no limit. */
    private String currentLimit() {
        return "(" + name(CONTAINER, "limit") + ":min" + CLUSTER + " or Inf * " + CONTAINER + "running:group" + CLUSTER
                + ")";
    }

    /** No value if the container was never scraped while it ran. For a job that has ended, it is up to an hour old. */
    private String lastLimit() {
        return "(" + currentLimit() + " or last_over_time(" + hourlyLimit() + "))";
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
