package io.kubepods.sampler;

/** The agent's own state, for its metrics. */
public record Status(
        int cgroups,
        int kubepodsTrees,
        int unknownCgroups,
        int unnamedContainers,
        int cappedPods,
        int cappedContainers,
        int containersLeftOut,
        int podsQosMismatched,
        int openFiles,
        int openFilesLimit,
        int openDirectories,
        int watchedDirectories,
        boolean hiddenByCgroupNamespace,
        boolean hiddenByPidNamespace) {}
