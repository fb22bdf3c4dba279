package io.kubepods.agent.kubernetes.pods;

import io.kubepods.agent.kubernetes.kube.ApiClient.ApiRequest;
import io.kubepods.agent.kubernetes.kube.ApiException;
import io.kubepods.agent.kubernetes.kube.ResponseBody;

/** Sends GET requests. Tests replace this interface. */
@FunctionalInterface
interface RequestSender {
    /** Sends the request, and returns the body as soon as the response starts. */
    ResponseBody get(ApiRequest request) throws ApiException, InterruptedException;
}
