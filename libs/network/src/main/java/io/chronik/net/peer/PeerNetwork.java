package io.chronik.net.peer;

import io.chronik.host.config.HostPort;

/// The connections to the internal listeners of other nodes. Thread-safe. [NettyPeerNetwork] is the production
/// implementation, and the simulator has its own.
///
/// Responses arrive in request order, so a long poll delays every later request. That is why each [Purpose] has its
/// own connection.
public interface PeerNetwork extends AutoCloseable {
    /// Ends the client id of a [Purpose#ROLL_CALL] connection, which can so be recognized by its first bytes.
    String ROLL_CALL_SUFFIX = "-roll-call";

    /// What a connection is for.
    enum Purpose {
        RAFT,
        CONTROLLER,
        /// Registration and heartbeats, which must never queue behind anything.
        HEARTBEAT,
        /// Asks a voter whether this node's metadata is current.
        LEASE,
        /// Tests whether large packets get to a node and back.
        PING,
        REPLICA,
        /// Asks another replica for the batches of a damaged range.
        REPAIR,
        /// Requests to transaction coordinators.
        TRANSACTIONS,
        /// Transaction markers, where one partition with slow replicas delays all later responses.
        MARKERS,
        /// Reads and writes of share partitions' state by their leaders.
        SHARE_STATE,
        /// What the group coordinator asks of that state.
        SHARE_ADMIN,
        /// The end offsets from which a share group's lag is computed.
        END_OFFSETS,
        /// Changes of the schema registry, forwarded to its leader.
        REGISTRY_WRITES,
        /// Reads of the schema registry's log from its leader.
        REGISTRY_READS,
        /// The requests with which the schema registry's leader confirms that it still leads.
        REGISTRY_PROBES,
        /// Requests for the progress of a cluster link's partitions.
        LINK_STATUS,
        /// Like [#LINK_STATUS], where the leader first waits for the link's source.
        LINK_PROBES,
        /// The demands by which nodes divide a link's throttle, and the keys of its credentials.
        LINK_THROTTLE,
        /// Asks a leader for the status of its share partitions.
        QUEUE_STATUS,
        /// Asks what a node's disk has of the trashed topics.
        TRASH,
        /// Asks how complete a node's copies are, and forwards requests about the backup to the controller.
        BACKUP,
        /// The ledger of redriven dead letters.
        REDRIVE,
        /// Produce requests of the node as a client, such as dead letters.
        CLIENT_WRITES,
        /// Fetches of the node as a client.
        CLIENT_READS,
        /// Asks a leader how much of its logs is uploaded.
        STORAGE_STATUS,
        /// Asks a leader what holds the records of a topic, or a follower how much of its disk they take.
        HOLDS,
        /// Asks a leader to count the records that a change would delete.
        COSTS,
        /// Asks for the sizes and offsets that the console shows.
        USAGE,
        /// Asks which topics a node's queries are reading.
        QUERY_HOLDS,
        /// Pauses commits and reads end offsets for a query.
        QUERY_CUT,
        /// Asks a leader whether its logs have changed in a way that indexes, copies and tables must follow.
        LOG_FACTS,
        /// Has a leader write the files of an Iceberg table, and forwards requests to the node that commits them.
        ICEBERG,
        /// Asks which clients a node has seen.
        CLIENT_LIST,
        /// Asks whether a leader is alive, before a Metadata response names it.
        LEADER_CHECKS,
        /// Asks which search indexes a node has.
        SEARCH_STATUS,
        /// Forwards a search to a node that has the index.
        SEARCH,
        /// Reads a node's wall clock.
        CLOCK,
        /// Compares replicas, and forwards requests about scrubs.
        SCRUB,
        /// Tells the node at an address which member is expected there. The caller paces its attempts.
        ROLL_CALL,
        PROBE
    }

    /// The connection to node `nodeId`; the same arguments return the same object. It opens on first use, and
    /// reopens after a backoff if it has closed. The node's address is looked up each time it opens.
    PeerConnection to(int nodeId, Purpose purpose);

    /// One of several connections for one purpose. Responses arrive in request order, so requests that must not wait
    /// for each other need different slots. Connections stay open: reuse the lowest free slot.
    default PeerConnection to(int nodeId, Purpose purpose, int slot) {
        return to(nodeId, purpose);
    }

    /// The connection to a node whose id is not known yet.
    PeerConnection to(HostPort address, Purpose purpose);

    /// Closes all connections, and fails their requests.
    @Override
    void close();
}
