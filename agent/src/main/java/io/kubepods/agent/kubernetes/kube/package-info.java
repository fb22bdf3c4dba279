/**
 * Requests to the API server and the kubelet, with the settings and credentials of a kubeconfig file or a service account. The entry
 * points are {@link io.kubepods.agent.kubernetes.kube.ApiServer} and {@link io.kubepods.agent.kubernetes.kube.ApiClient}.
 *
 * <p>Messages of exceptions are for the user, and say what is wrong.
 */
@NullMarked
package io.kubepods.agent.kubernetes.kube;

import org.jspecify.annotations.NullMarked;
