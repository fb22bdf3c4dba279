/**
 * Requests to the API server and the kubelet, with the settings and credentials of a kubeconfig file or a service account. The entry
 * points are {@link io.kubepods.agent.kubernetes.kube.ApiServer} and {@link io.kubepods.agent.kubernetes.kube.ApiClient}.
 *
 * <p>Messages of exceptions are for the user, and say what is wrong.
 *
 * <h2>Terms</h2>
 *
 * <ul>
 *   <li>A <em>login</em> is the token, password or client certificate that one request is sent with.
 *   <li>A <em>patient</em> client repeats requests and follows redirects. The kubectl plugin's is, the agent's is not.
 *   <li>A <em>typed call</em> returns an object of fabric8's model. A <em>streamed</em> response is read as bytes.
 * </ul>
 */
@NullMarked
package io.kubepods.agent.kubernetes.kube;

import org.jspecify.annotations.NullMarked;
