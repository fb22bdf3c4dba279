package io.kubepods.agent.kube;

import io.kubepods.agent.kube.ApiClient.ApiRequest;

/** Sends GET requests. Tests replace this interface. */
@FunctionalInterface
public interface RequestSender {
    /** Waits for the start of the response. */
    ResponseBody get(ApiRequest request) throws ApiException, InterruptedException;
}
