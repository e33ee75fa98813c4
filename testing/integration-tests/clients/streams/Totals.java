import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.Stores;

/// A Kafka Streams application that keeps a total for each key: `Totals BOOTSTRAP SOURCE TARGET DIRECTORY`. The value
/// `add` or `delete` changes a key's total, which then goes to TARGET.
///
/// While DIRECTORY has a file `crash`, the value `crash` stores a wrong total, and waits with its transaction open until
/// that file is gone. The application then fails, and starts again with an empty state directory.
final class Totals extends ContextualProcessor<String, String, String, String> {
    private static final String STORE = "totals";

    private final Path crash;

    private Totals(Path crash) {
        this.crash = crash;
    }

    @Override
    public void process(Record<String, String> record) {
        KeyValueStore<String, Long> totals = context().getStateStore(STORE);
        if (record.value().equals("crash")) {
            if (!Files.exists(crash)) return;
            totals.put(record.key(), 1_000_000L);
            while (Files.exists(crash)) LockSupport.parkNanos(10_000_000);
            throw new IllegalStateException("the crash that the test has asked for");
        }
        long total = record.value().equals("add") ? Objects.requireNonNullElse(totals.get(record.key()), 0L) + 1 : 0;
        totals.put(record.key(), total == 0 ? null : total);
        context().forward(record.withValue(Long.toString(total)));
    }

    private static Topology topology(String source, String target, Path crash) {
        var text = Serdes.String();
        var store = Stores.keyValueStoreBuilder(Stores.persistentKeyValueStore(STORE), text, Serdes.Long());
        return new Topology()
                .addSource("source", text.deserializer(), text.deserializer(), source)
                .addProcessor("totals", () -> new Totals(crash), "source")
                .addStateStore(store, "totals")
                .addSink("target", target, text.serializer(), text.serializer(), "totals");
    }

    public static void main(String[] arguments) throws Exception {
        Path directory = Path.of(arguments[3]);
        Properties settings = new Properties();
        settings.put(StreamsConfig.APPLICATION_ID_CONFIG, arguments[2]);
        settings.put(StreamsConfig.BOOTSTRAP_SERVERS_CONFIG, arguments[0]);
        settings.put(StreamsConfig.PROCESSING_GUARANTEE_CONFIG, StreamsConfig.EXACTLY_ONCE_V2);
        settings.put(StreamsConfig.REPLICATION_FACTOR_CONFIG, 3);
        // The next start need not wait for the session of this one.
        settings.put("group.instance.id", "only");
        while (true) {
            settings.put(StreamsConfig.STATE_DIR_CONFIG, Files.createTempDirectory(directory, "state").toString());
            runUntilItFails(new KafkaStreams(topology(arguments[1], arguments[2], directory.resolve("crash")), settings));
        }
    }

    private static void runUntilItFails(KafkaStreams streams) throws InterruptedException {
        CountDownLatch failed = new CountDownLatch(1);
        streams.setUncaughtExceptionHandler(_ -> StreamThreadExceptionResponse.SHUTDOWN_CLIENT);
        streams.setStateListener((state, _) -> {
            if (state == KafkaStreams.State.ERROR) failed.countDown();
        });
        Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(() -> streams.close(Duration.ofSeconds(5))));
        streams.start();
        failed.await();
    }
}
