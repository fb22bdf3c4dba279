package io.kubepods.agent.kubernetes.kube;

import io.kubepods.agent.kubernetes.kube.ApiClient.ApiRequest;

/** Sends GET requests. Tests replace this interface. */
@FunctionalInterface
public interface RequestSender {
    /** Waits for the start of the response. */
    ResponseBody get(ApiRequest request) throws ApiException, InterruptedException;
}
