package io.chronik.it.years;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.node.Clients;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;

/// Commits and aborts transactions on a topic that keeps everything, and on a compacted one. In each step, one is open
/// during the event, one is abandoned by its producer, and one erases a key.
final class Transactions implements Workload {
    static final String LEDGER = "shop-ledger";
    static final String PROFILES = "shop-profiles";

    private static final Duration ID_LIFETIME = Duration.ofDays(7);

    private final Site site;
    private final Records ledger;
    private final Records profiles;
    private final Erasures erasures;
    /// The ids of the producers that have abandoned a transaction, and when.
    private final Map<String, Instant> abandoned = new HashMap<>();

    private final List<Records.Entry> openInLedger = new ArrayList<>();
    private final List<Records.Entry> openInProfiles = new ArrayList<>();
    private KafkaProducer<String, String> producer;
    private Instant lastUsed = Instant.now();
    private int step;

    Transactions(Site site) {
        this.site = site;
        ledger = new Records(site, LEDGER, Map.of("retention.ms", "-1"));
        profiles = new Records(
                site,
                PROFILES,
                Map.of(
                        "cleanup.policy",
                        "compact",
                        "max.compaction.lag.ms",
                        Long.toString(Erasures.COMPACTION_LAG.toMillis())));
        erasures = new Erasures(site, profiles.partition());
        producer = producer("shop-till", Duration.ofMinutes(15));
    }

    Records ledger() {
        return ledger;
    }

    private KafkaProducer<String, String> producer(String id, Duration timeout) {
        KafkaProducer<String, String> made = Clients.producer(
                site, "transactional.id", id, "transaction.timeout.ms", (int) timeout.toMillis(), "linger.ms", 0);
        made.initTransactions();
        return made;
    }

    @Override
    public void checkExpired() {
        assertThat(ids())
                .noneMatch(id ->
                        abandoned.containsKey(id) && SharedClock.isOlder(abandoned.get(id), ID_LIFETIME.plus(SLACK)));
        erasures.check();
    }

    @Override
    public void beforeEvent() {
        // As in Kafka, a producer whose id has expired must initialize again.
        if (SharedClock.isOlder(lastUsed, ID_LIFETIME.minus(SLACK))) {
            producer.close(Duration.ZERO);
            producer = producer("shop-till", Duration.ofMinutes(15));
        }
        step++;
        begin("interrupted-" + step);
    }

    @Override
    public void work() {
        end(step % 3 == 1);
        begin("customer-0");
        openInProfiles.add(profiles.send(producer, "customer-1", null));
        end(false);

        begin("customer-" + step % 3);
        openInProfiles.add(profiles.send(producer, personal(step), Erasures.valueOf(personal(step))));
        openInProfiles.add(profiles.send(producer, personal(step - 1), null));
        end(true);
        lastUsed = Instant.now();
        erasures.onErased(personal(step - 1));
        abandon();
    }

    private static String personal(int number) {
        return "person-" + number + "@example.org";
    }

    private void begin(String key) {
        producer.beginTransaction();
        openInLedger.add(ledger.send(producer));
        openInProfiles.add(profiles.send(producer, key, "of step " + step));
    }

    private void end(boolean commits) {
        if (commits) {
            producer.commitTransaction();
            ledger.onCommitted(openInLedger);
            profiles.onCommitted(openInProfiles);
        } else producer.abortTransaction();
        openInLedger.clear();
        openInProfiles.clear();
    }

    private void abandon() {
        String id = "shop-crashed-" + step;
        abandoned.put(id, Instant.now());
        KafkaProducer<String, String> crashing = producer(id, Duration.ofMinutes(1));
        crashing.beginTransaction();
        ledger.send(crashing);
        crashing.close(Duration.ZERO);
    }

    @Override
    public void checkRecords() {
        ledger.check(Records.FOR_EVER);
        profiles.checkKeys();
    }

    @Override
    public void check() {
        var stable = new ListOffsetsOptions(IsolationLevel.READ_COMMITTED);
        TopicPartition partition = ledger.partition();
        Site.await("the end of the abandoned transaction")
                .untilAsserted(() -> assertThat(Clients.get(site.admin()
                                        .listOffsets(Map.of(partition, OffsetSpec.latest()), stable)
                                        .partitionResult(partition))
                                .offset())
                        .isEqualTo(site.offset(partition, OffsetSpec.latest())));
        abandoned.forEach((id, time) -> {
            if (!SharedClock.isOlder(time, ID_LIFETIME.minus(SLACK)))
                Site.await("the id " + id).until(() -> ids().contains(id));
        });
    }

    private List<String> ids() {
        return Clients.get(site.admin().listTransactions().all()).stream()
                .map(TransactionListing::transactionalId)
                .toList();
    }

    @Override
    public void close() {
        producer.close(Duration.ZERO);
        ledger.close();
        profiles.close();
    }
}
