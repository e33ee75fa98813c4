package org.apache.kafka.raft;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.feature.SupportedVersionRange;
import org.apache.kafka.common.memory.MemoryPool;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;
import org.apache.kafka.raft.internals.KRaftControlRecordStateMachine;
import org.apache.kafka.server.common.serialization.RecordSerde;

/// Lives in a package of Kafka, because the Raft client's public constructor fixes the wait of a fetch at 500 ms, its
/// random numbers and its queue, and only its package knows whether a node votes.
public final class ChronikRaftClients {
    private static final VarHandle CONTROL_RECORDS = controlRecords();

    private ChronikRaftClients() {}

    /// The client tells its voters only while it leads.
    private static VarHandle controlRecords() {
        try {
            return MethodHandles.privateLookupIn(KafkaRaftClient.class, MethodHandles.lookup())
                    .findVarHandle(KafkaRaftClient.class, "partitionState", KRaftControlRecordStateMachine.class);
        } catch (ReflectiveOperationException changed) {
            throw new LinkageError("this version of kafka-raft is not supported", changed);
        }
    }

    /// The ids of the newest voter set in the client's log, committed or not.
    public static Set<Integer> voters(KafkaRaftClient<?> client) {
        return Set.copyOf(voterSet(client).voterIds());
    }

    /// The set of voters with their directory ids.
    public static VoterSet voterSet(KafkaRaftClient<?> client) {
        return ((KRaftControlRecordStateMachine) CONTROL_RECORDS.getVolatile(client)).lastVoterSet();
    }

    /// What of the client is ours to choose.
    public record Parts(
            NetworkChannel channel,
            RaftMessageQueue queue,
            RaftLog log,
            MemoryPool memory,
            Time time,
            ExpirationService timers,
            Random dice) {}

    /// Who the client is.
    public record Self(
            int nodeId,
            Uuid directoryId,
            String clusterId,
            Endpoints endpoints,
            Collection<InetSocketAddress> bootstrapServers) {}

    /// A client of a node that may vote.
    public static <T> KafkaRaftClient<T> create(
            Self self, RecordSerde<T> serde, Parts parts, int fetchMaxWaitMs, QuorumConfig config, LogContext context) {
        return new KafkaRaftClient<>(
                OptionalInt.of(self.nodeId()),
                self.directoryId(),
                serde,
                parts.channel(),
                parts.queue(),
                parts.log(),
                parts.memory(),
                parts.time(),
                parts.timers(),
                fetchMaxWaitMs,
                true,
                self.clusterId(),
                self.bootstrapServers(),
                self.endpoints(),
                new SupportedVersionRange((short) 0, (short) 1),
                context,
                parts.dice(),
                config);
    }

    /// The client's role, leader and epoch. Only for reading.
    public static QuorumState state(KafkaRaftClient<?> client) {
        return client.quorum();
    }

    /// Whether the newest voter set in the client's log, committed or not, has this node with this directory.
    public static boolean isVoter(KafkaRaftClient<?> client) {
        return client.quorum().isVoter();
    }
}
