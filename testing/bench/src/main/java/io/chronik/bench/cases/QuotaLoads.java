package io.chronik.bench.cases;

import io.chronik.bench.load.JavaProducer;
import io.chronik.bench.load.Measured;
import io.chronik.bench.load.QuotaClients;
import io.chronik.bench.load.Target;
import io.chronik.bench.load.Topics;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.jspecify.annotations.Nullable;

/// Measures the throughput of a client that tries to exceed its quota.
public final class QuotaLoads {
    public static final String PRODUCE = "quota-produce";
    public static final String CONSUME = "quota-consume";
    /// What the client got, as a part of what was set.
    public static final String PART_OF_RATE = "partOfSetRate";
    /// By how much that is not 1.
    public static final String OFF_BY = "offSetRateBy";

    private static final String CLIENT = "bench-quota";
    private static final int BYTES_PER_SECOND = 4 << 20;
    /// A client may take what ten seconds give at once, and pays for it in the ten after them.
    private static final double WARM_UP_SECONDS = 22;
    /// Three times what Kafka looks back: there a client may take the ten seconds' worth again and again, with pauses.
    private static final double SECONDS = 33;

    private interface Run {
        double on(QuotaClients clients);
    }

    private QuotaLoads() {}

    static void addTo(List<Case> cases, List<String> brokers) {
        cases.add(new Case.Load(
                PRODUCE,
                brokers,
                (target, _) -> onTopic(
                        target, 0, "producer_byte_rate", clients -> clients.produce(WARM_UP_SECONDS, SECONDS))));
        double consumed = (2 * WARM_UP_SECONDS + SECONDS) * BYTES_PER_SECOND;
        cases.add(new Case.Load(
                CONSUME,
                brokers,
                (target, _) -> onTopic(
                        target,
                        (long) consumed,
                        "consumer_byte_rate",
                        clients -> clients.consume(WARM_UP_SECONDS, SECONDS))));
    }

    private static Measured onTopic(Target target, long filledBytes, String quota, Run run) {
        Map<String, Object> settings = Map.of(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, target.bootstrap());
        try (Topics topics = new Topics(target);
                Admin admin = Admin.create(settings)) {
            String topic = topics.create(1);
            try {
                JavaProducer filler = new JavaProducer(target, topic, 1024, 64 << 10, 5);
                while (filler.acknowledged() * 1024 < filledBytes) filler.asFastAsPossible(0, 0.5);
                set(admin, quota, (double) BYTES_PER_SECOND);
                double part = run.on(new QuotaClients(target, topic, CLIENT)) / BYTES_PER_SECOND;
                return Measured.of(PART_OF_RATE, part).with(OFF_BY, Math.abs(part - 1));
            } finally {
                set(admin, quota, null);
                topics.delete(topic);
            }
        }
    }

    private static void set(Admin admin, String quota, @Nullable Double bytesPerSecond) {
        ClientQuotaEntity entity = new ClientQuotaEntity(Map.of(ClientQuotaEntity.CLIENT_ID, CLIENT));
        ClientQuotaAlteration.Op op = new ClientQuotaAlteration.Op(quota, bytesPerSecond);
        try {
            admin.alterClientQuotas(List.of(new ClientQuotaAlteration(entity, List.of(op))))
                    .all()
                    .get();
        } catch (ExecutionException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
