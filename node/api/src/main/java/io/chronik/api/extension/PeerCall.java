package io.chronik.api.extension;

import io.chronik.api.ServiceCluster;
import io.chronik.metadata.NodeImage;
import io.chronik.net.ClientRequest;
import io.chronik.net.peer.PeerNetwork;
import io.chronik.net.response.ErrorResponses;
import io.chronik.protocol.extension.Codec;
import io.chronik.protocol.extension.Extension;
import io.chronik.protocol.extension.Extension.Reply;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.DisconnectException;
import org.apache.kafka.common.errors.NetworkException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.requests.DescribeClusterRequest;
import org.apache.kafka.common.requests.DescribeClusterResponse;

/// A request from one node to another, which serves it with [Extensions#servePeers] and [#respond]. It travels on the
/// internal listener, so the sender must have authorized the client that it acts for. Stateless.
///
/// @param slot one of several connections, for requests that must not wait for each other
public record PeerCall<Q, A>(Extension<Q, A> extension, PeerNetwork.Purpose purpose, int timeoutMs, int slot) {

    /// A larger JSON response is not decoded on the event loop that receives it.
    private static final int MAX_INLINE_BYTES = 4 << 10;

    /// @param missingNodes those that did not respond, or responded with an error
    public record Responses<A>(SortedMap<Integer, A> byNode, List<Integer> missingNodes) {}

    public PeerCall(Extension<Q, A> extension, PeerNetwork.Purpose purpose, int timeoutMs) {
        this(extension, purpose, timeoutMs, 0);
    }

    public PeerCall<Q, A> onSlot(int other) {
        return new PeerCall<>(extension, purpose, timeoutMs, other);
    }

    /// Fails with the node's error, or with one that [#isSilence] recognizes. The node may have executed a request
    /// that fails. It may complete on an event loop.
    public CompletableFuture<A> send(PeerNetwork peers, int nodeId, Q request) {
        return exchange(peers, nodeId, request)
                .thenApply(reply -> reply.checked()
                        .orElseThrow(() -> new NetworkException("Node " + nodeId
                                + " is starting, or runs a release without " + extension.feature() + ".")));
    }

    /// Sends the request to a node; `local` serves one to this node. It may block.
    public CompletableFuture<A> send(ServiceCluster cluster, int nodeId, Q request, Function<Q, A> local) {
        return nodeId == cluster.nodeId()
                ? CompletableFuture.supplyAsync(() -> local.apply(request), Thread::startVirtualThread)
                : send(cluster.peers(), nodeId, request);
    }

    /// Empty instead of any failure.
    public CompletableFuture<Optional<A>> trySend(PeerNetwork peers, int nodeId, Q request) {
        return send(peers, nodeId, request).handle((response, _) -> Optional.ofNullable(response));
    }

    /// Asks `nodeIds` and this node at once. Blocks, and throws what `local` throws.
    public Responses<A> sendToEach(
            ServiceCluster cluster, Collection<Integer> nodeIds, Q request, Function<Q, A> local) {
        Map<Integer, CompletableFuture<Optional<A>>> sent = new TreeMap<>();
        for (int nodeId : new TreeSet<>(nodeIds)) {
            if (nodeId != cluster.nodeId()) sent.put(nodeId, trySend(cluster.peers(), nodeId, request));
        }
        Responses<A> all = new Responses<>(new TreeMap<>(), new ArrayList<>());
        all.byNode.put(cluster.nodeId(), local.apply(request));
        sent.forEach((nodeId, response) -> response.join()
                .ifPresentOrElse(one -> all.byNode.put(nodeId, one), () -> all.missingNodes.add(nodeId)));
        return all;
    }

    /// Like [#sendToEach], for all nodes. Those that are fenced count as missing without being asked.
    public Responses<A> sendToAll(ServiceCluster cluster, Q request, Function<Q, A> local) {
        Collection<NodeImage> nodes = cluster.metadata().image().nodes().values();
        List<Integer> unfenced =
                nodes.stream().filter(node -> !node.fenced()).map(NodeImage::id).toList();
        SortedMap<Integer, A> byNode = sendToEach(cluster, unfenced, request, local).byNode;
        return new Responses<>(
                byNode,
                nodes.stream()
                        .map(NodeImage::id)
                        .filter(id -> !byNode.containsKey(id))
                        .sorted()
                        .toList());
    }

    /// Whether the node is down, too slow, still starting, or of a release without this request.
    public static boolean isSilence(Throwable failure) {
        Throwable cause = ErrorResponses.causeOf(failure);
        return cause instanceof DisconnectException
                || cause instanceof TimeoutException
                || cause instanceof NetworkException;
    }

    /// Responds with the result of `handler`, or with its `ApiException`.
    public void respond(ClientRequest request, Function<Q, A> handler) {
        DescribeClusterResponseData response;
        try {
            response = extension.response(handler.apply(
                    ExtensionErrors.requestIn(extension, request.body().data())));
        } catch (RuntimeException failure) {
            if (!(ErrorResponses.causeOf(failure) instanceof ApiException rejection)) throw failure;
            response = ExtensionErrors.responseOf(rejection);
        }
        request.reply(new DescribeClusterResponse(response));
    }

    /// Fails only if there is no readable response. For a sender that tells an error or an older release from silence.
    public CompletableFuture<Reply<A>> exchange(PeerNetwork peers, int nodeId, Q request) {
        return peers.to(nodeId, purpose, slot)
                .send(new DescribeClusterRequest.Builder(extension.request(request)), timeoutMs)
                .thenCompose(response -> {
                    response.release().run();
                    var carrier = (DescribeClusterResponseData) response.body().data();
                    return isSlowToDecode(carrier)
                            ? CompletableFuture.supplyAsync(
                                    () -> extension.replyIn(carrier), Thread::startVirtualThread)
                            : CompletableFuture.completedFuture(extension.replyIn(carrier));
                })
                .toCompletableFuture();
    }

    private boolean isSlowToDecode(DescribeClusterResponseData carrier) {
        return extension.responses() instanceof Codec.Json
                && carrier.unknownTaggedFields().stream().anyMatch(field -> field.size() > MAX_INLINE_BYTES);
    }
}
