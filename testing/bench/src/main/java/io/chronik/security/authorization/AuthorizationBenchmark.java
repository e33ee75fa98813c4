package io.chronik.security.authorization;

import io.chronik.base.Lane;
import io.chronik.base.Principals;
import io.chronik.host.config.NodeSettings;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.ImageDelta;
import io.chronik.metadata.SecurityCommand;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.net.ClientConnection;
import io.chronik.net.ClientConnection.CloseEvent;
import io.chronik.net.ClientRequest;
import io.chronik.server.authorization.AuthorizationTable;
import io.chronik.server.authorization.TopicLookup;
import io.chronik.server.authorization.core.CoreAuthorization;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.server.util.timer.Timer;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/// What authorization adds to a Produce request: when it is disabled, and with a thousand ACLs of the user or of its
/// groups.
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Fork(1)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
public class AuthorizationBenchmark {
    private static final short VERSION = 12;

    @Param({"-1", "1000"})
    public int aclCount;

    @Param({"0", "50"})
    public int groupCount;

    private RequestAuthorizer authorizer = authorizer(-1, List.of());
    private ClientRequest request = new Produce(KafkaPrincipal.ANONYMOUS);
    private long handled;

    @Setup
    public void setUp() {
        List<String> groups = IntStream.range(0, groupCount)
                .mapToObj(i -> "team-" + (100 + i))
                .toList();
        authorizer = authorizer(
                aclCount,
                groups.isEmpty()
                        ? List.of("User:ann")
                        : groups.reversed().stream()
                                .map(group -> Principals.GROUP + group)
                                .toList());
        request = new Produce(Principals.user("ann", groups));
    }

    private static RequestAuthorizer authorizer(int count, List<String> principals) {
        Map<String, String> settings = count < 0
                ? Map.of()
                : Map.of("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
        List<AclBinding> acls = new ArrayList<>();
        for (int i = 0; i < count; i++)
            acls.add(new AclBinding(
                    new ResourcePattern(ResourceType.TOPIC, i == 0 ? "orders" : "topic-" + i, PatternType.LITERAL),
                    new AccessControlEntry(
                            principals.get(i % principals.size()), "*", AclOperation.WRITE, AclPermissionType.ALLOW)));
        ImageDelta.Builder delta = new ImageDelta.Builder(ClusterImage.EMPTY);
        Command added = new SecurityCommand.AddAcls(acls);
        delta.apply(added);
        AuthorizationTable table = new AuthorizationTable();
        CoreAuthorization.all().forEach(table::add);
        RequestAuthorizer authorizer = new RequestAuthorizer(
                new NodeSettings(new KafkaConfigCatalog(), settings),
                table,
                new TopicLookup(() -> ClusterImage.EMPTY, true),
                new NoTimers());
        authorizer.onImage(delta.at(1));
        return authorizer;
    }

    @Benchmark
    public long pass() {
        authorizer.intercept(request, _ -> handled++);
        return handled;
    }

    private static final class NoTimers implements Lane {
        @Override
        public void execute(Runnable event) {
            event.run();
        }

        @Override
        public Timer after(long delayMs, Runnable event) {
            return () -> {};
        }

        @Override
        public long nowMs() {
            return 0;
        }
    }

    private static final class Produce implements ClientRequest {
        private final RequestHeader header = new RequestHeader(ApiKeys.PRODUCE, VERSION, "bench", 1);
        private final ClientConnection connection;
        private final ProduceRequest body;

        Produce(KafkaPrincipal principal) {
            connection = new Connection(principal);
            ProduceRequestData data = new ProduceRequestData().setAcks((short) -1);
            data.topicData()
                    .add(new TopicProduceData()
                            .setName("orders")
                            .setPartitionData(List.of(new PartitionProduceData()
                                    .setRecords(MemoryRecords.withRecords(
                                            Compression.NONE, new SimpleRecord(1000, null, new byte[100]))))));
            body = new ProduceRequest(data, VERSION);
        }

        @Override
        public RequestHeader header() {
            return header;
        }

        @Override
        public AbstractRequest body() {
            return body;
        }

        @Override
        public ClientConnection connection() {
            return connection;
        }

        @Override
        public int bytes() {
            return 200;
        }

        @Override
        public long receivedNs() {
            return 0;
        }

        @Override
        public void reply(AbstractResponse response) {
            throw new IllegalStateException("refused");
        }

        @Override
        public void replyNothing() {}

        @Override
        public void close(String reason) {}
    }

    private static final class Connection implements ClientConnection {
        private final InetAddress loopback = InetAddress.getLoopbackAddress();
        private final KafkaPrincipal principal;

        Connection(KafkaPrincipal principal) {
            this.principal = principal;
        }

        @Override
        public long id() {
            return 1;
        }

        @Override
        public String listener() {
            return "PLAINTEXT";
        }

        @Override
        public InetAddress peer() {
            return loopback;
        }

        @Override
        public KafkaPrincipal principal() {
            return principal;
        }

        @Override
        public SecurityProtocol protocol() {
            return SecurityProtocol.PLAINTEXT;
        }

        @Override
        public InetSocketAddress local() {
            return new InetSocketAddress(loopback, 9092);
        }

        @Override
        public String softwareName() {
            return "bench";
        }

        @Override
        public String softwareVersion() {
            return "1";
        }

        @Override
        public Executor eventLoop() {
            return Runnable::run;
        }

        @Override
        public CloseEvent onClose(Runnable event) {
            return () -> {};
        }
    }
}
