package io.chronik.quorum.transport;

import io.chronik.host.config.HostPort;
import io.chronik.quorum.address.AddressAnnouncements;
import io.chronik.quorum.address.AddressBook;
import io.chronik.quorum.address.NodeAddress;
import io.chronik.quorum.transport.NoControllerDiagnosis.Contact;
import io.chronik.quorum.transport.NoControllerDiagnosis.Outcome;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.VoteResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.raft.RaftRequest;
import org.apache.kafka.raft.RaftResponse;
import org.apache.kafka.raft.RaftUtil;

/// Sends Raft's requests to the addresses that the [AddressBook] chooses, and records the outcome of the last
/// request to each node. Thread-safe.
public final class RoutedTransport implements RaftTransport.Decorator {
    private final RaftTransport transport;
    private final AddressBook addresses;
    private final ElectionFloor floor;
    /// Keyed by node id; addresses whose node is not known have negative ids.
    private final Map<Integer, Contact> contacts = new ConcurrentSkipListMap<>();

    public RoutedTransport(RaftTransport transport, AddressBook addresses, ElectionFloor floor) {
        this.floor = floor;
        this.transport = transport;
        this.addresses = addresses;
    }

    @Override
    public CompletionStage<RaftResponse.Inbound> send(RaftRequest.Outbound request) {
        Node wanted = request.destination();
        int id = wanted.id();
        if (!floor.admits(request.data())) return unavailable(request);
        // The address came from an AddRaftVoter request, and may be invalid.
        if (AddressAnnouncements.node(0, wanted.host(), wanted.port()).isEmpty()) return transport.send(request);
        HostPort stored = new HostPort(wanted.host(), wanted.port());
        Optional<HostPort> route = id < 0
                ? Optional.of(stored).filter(addresses::mayContact)
                : addresses.route(new NodeAddress(id, stored));
        if (route.isEmpty()) {
            contacts.put(id, new Contact(id, stored, Outcome.NOT_CONTACTED));
            return unavailable(request);
        }
        HostPort address = route.get();
        Node destination = new Node(id, address.host(), address.port());
        return transport
                .send(new RaftRequest.Outbound(
                        request.correlationId(), request.data(), destination, request.createdTimeMs()))
                .whenComplete((response, failure) -> {
                    Outcome outcome = failure == null ? outcome(response.data()) : Outcome.NO_RESPONSE;
                    contacts.put(id, new Contact(id, address, outcome));
                    if (outcome == Outcome.LEADS) onFetched((FetchResponseData) response.data());
                });
    }

    private static CompletionStage<RaftResponse.Inbound> unavailable(RaftRequest.Outbound request) {
        ApiMessage error = RaftUtil.errorResponse(ApiKeys.forId(request.data().apiKey()), Errors.BROKER_NOT_AVAILABLE);
        return CompletableFuture.completedStage(
                new RaftResponse.Inbound(request.correlationId(), error, request.destination()));
    }

    /// Records the address that the leader reports for itself. A node that replays an old part of the log would
    /// otherwise look for it at an outdated address.
    private void onFetched(FetchResponseData response) {
        for (FetchResponseData.NodeEndpoint leader : response.nodeEndpoints())
            AddressAnnouncements.node(leader.nodeId(), leader.host(), leader.port())
                    .ifPresent(addresses::onAnnounced);
    }

    /// Removes a former address of the leader from this node's `response`, or a node with an empty disk would go
    /// there.
    public ApiMessage withCurrentAddresses(ApiMessage response) {
        if (!(response instanceof FetchResponseData fetch)) return response;
        FetchResponseData.NodeEndpointCollection current = new FetchResponseData.NodeEndpointCollection();
        for (FetchResponseData.NodeEndpoint leader : fetch.nodeEndpoints()) {
            AddressAnnouncements.node(leader.nodeId(), leader.host(), leader.port())
                    .flatMap(addresses::route)
                    .ifPresent(address -> current.add(
                            leader.duplicate().setHost(address.host()).setPort(address.port())));
        }
        return fetch.setNodeEndpoints(current);
    }

    /// The contacts in the order of the ids.
    public List<Contact> contacts() {
        return List.copyOf(contacts.values());
    }

    private static Outcome outcome(ApiMessage response) {
        short otherCluster = Errors.INCONSISTENT_CLUSTER_ID.code();
        return switch (response) {
            case FetchResponseData fetch when fetch.errorCode() == otherCluster -> Outcome.OTHER_CLUSTER;
            case VoteResponseData vote when vote.errorCode() == otherCluster -> Outcome.OTHER_CLUSTER;
            case FetchResponseData fetch when isFromLeader(fetch) -> Outcome.LEADS;
            case VoteResponseData vote when isFromOtherDirectory(vote) -> Outcome.OTHER_DIRECTORY;
            default -> Outcome.RESPONDS;
        };
    }

    private static boolean isFromLeader(FetchResponseData fetch) {
        return fetch.responses().stream()
                .flatMap(topic -> topic.partitions().stream())
                .anyMatch(partition -> partition.errorCode() == Errors.NONE.code());
    }

    private static boolean isFromOtherDirectory(VoteResponseData vote) {
        return vote.topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .anyMatch(partition -> partition.errorCode() == Errors.INVALID_VOTER_KEY.code());
    }

    @Override
    public RaftTransport transport() {
        return transport;
    }
}
