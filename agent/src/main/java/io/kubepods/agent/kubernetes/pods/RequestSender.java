package io.kubepods.agent.kubernetes.pods;

import io.kubepods.agent.kubernetes.kube.ApiClient.ApiRequest;
import io.kubepods.agent.kubernetes.kube.ApiException;
import io.kubepods.agent.kubernetes.kube.ResponseBody;

/** Sends GET requests. Tests replace this interface. */
@FunctionalInterface
interface RequestSender {
    /** Waits for the start of the response. */
    ResponseBody get(ApiRequest request) throws ApiException, InterruptedException;
}
