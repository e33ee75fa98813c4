package io.chronik.bench.cases;

import static io.chronik.bench.cases.Clusters.NODES;
import static io.chronik.bench.load.encoded.EncodedLoad.PARTITIONS;
import static org.apache.kafka.common.record.internal.CompressionType.LZ4;
import static org.apache.kafka.common.record.internal.CompressionType.NONE;
import static org.apache.kafka.common.record.internal.CompressionType.ZSTD;

import io.chronik.bench.broker.BrokerProcess;
import io.chronik.bench.load.HttpCalls;
import io.chronik.bench.load.JavaProducer;
import io.chronik.bench.load.JsonEvents;
import io.chronik.bench.load.Measured;
import io.chronik.bench.load.Metric;
import io.chronik.bench.load.SecuredAccess;
import io.chronik.bench.load.Target;
import io.chronik.bench.load.Topics;
import io.chronik.bench.load.UsersAndAcls;
import io.chronik.bench.load.app.Workload;
import io.chronik.bench.load.encoded.EncodedLoad;
import io.chronik.bench.load.encoded.EncodedProducers;
import io.chronik.bench.machine.Affinity;
import io.chronik.bench.machine.ProcessFigures;
import io.chronik.bench.machine.ReadFloor;
import io.chronik.schemas.SchemaType;
import io.chronik.schemas.wire.WireFormat;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/// The cases `prod-*`, with TLS, compression, many small producers, schemas and old records, and `core-*`, which find
/// what one core can carry.
public final class ProductionLoads {
    public static final String TLS_STREAM = "prod-tls-stream";
    public static final String TLS_CLUSTER = "prod-tls-cluster-20k-100p";
    public static final String SMALL = "prod-small";
    public static final String TLS_SMALL_FULL = "prod-tls-small-full";
    public static final String LZ4_BATCHES = "prod-lz4";
    public static final String ZSTD_BATCHES = "prod-zstd";
    public static final String ZSTD_FEW = "prod-zstd-few";
    public static final String CATCH_UP = "prod-catchup";
    public static final String CATCH_UP_COLD = "prod-catchup-cold";
    public static final String TLS_CATCH_UP = "prod-tls-catchup";
    public static final String SCHEMA = "prod-schema";
    public static final String CORE_BATCHES = "core-batches";
    public static final String CORE_REQUESTS = "core-requests";
    public static final String CORE_TLS_BATCHES = "core-tls-batches";
    public static final String CORE_TLS_REQUESTS = "core-tls-requests";

    public static final String FLOOR_CPU_PER_GIB = "floorCpuSecondsPerGib";

    private static final int FULL_BATCH_RECORDS = 300;
    private static final EncodedLoad LARGE = EncodedLoad.batches(FULL_BATCH_RECORDS, NONE);
    private static final EncodedLoad MANY = EncodedLoad.singleRecords(0);

    /// A run is repeated while the broker's JIT compilers have more than this share of its CPU time.
    private static final double MAX_COMPILER_SHARE = 0.05;

    private static final int MAX_ATTEMPTS = 8;
    private static final double WARM_UP_SECONDS = 0.5;
    private static final double SCHEMA_SECONDS = 2;

    private ProductionLoads() {}

    static void addTo(List<Case> cases, List<String> both, List<String> alone) {
        cases.add(new Case.Load(SMALL, both, plain(EncodedLoad.singleRecords(2_000))));
        cases.add(new Case.Load(LZ4_BATCHES, both, plain(EncodedLoad.batches(FULL_BATCH_RECORDS, LZ4))));
        cases.add(new Case.Load(ZSTD_BATCHES, both, plain(EncodedLoad.batches(FULL_BATCH_RECORDS, ZSTD))));
        cases.add(new Case.Load(ZSTD_FEW, both, plain(EncodedLoad.batches(5, ZSTD))));
        cases.add(new Case.Load(CORE_REQUESTS, both, onOneCore(plain(MANY))));
        cases.add(new Case.Load(CORE_BATCHES, both, onOneCore(plain(LARGE))));
        Case.LoadRun catchUp = Loads.consume(UnaryOperator.identity());
        cases.add(new Case.Load(CATCH_UP, both, besideFloor(whenCompiled(catchUp), false)));
        cases.add(Case.Load.cold(CATCH_UP_COLD, both, besideFloor(catchUp, true)));

        cases.add(Case.Load.secured(TLS_SMALL_FULL, both, secured(MANY)));
        cases.add(Case.Load.secured(CORE_TLS_REQUESTS, both, onOneCore(secured(MANY))));
        cases.add(Case.Load.secured(CORE_TLS_BATCHES, both, onOneCore(secured(LARGE))));
        cases.add(Case.Load.secured(
                TLS_CATCH_UP, both, underAcls(whenCompiled(Loads.consume(ProductionLoads::ofApplication)))));
        cases.add(new Case.App(TLS_STREAM, both, Workload.fullSpeed(PARTITIONS).secured()));
        Workload compressed = Workload.atRate(20_000, 100).withReplicas(NODES).withCompression(LZ4);
        cases.add(new Case.App(TLS_CLUSTER, both, compressed.secured()));
        cases.add(new Case.Lifecycle(SCHEMA, alone, 5, RegistryCases.onNode(ProductionLoads::validated)));
    }

    private static Case.LoadRun plain(EncodedLoad load) {
        return encoded(load, UnaryOperator.identity());
    }

    private static Case.LoadRun secured(EncodedLoad load) {
        return underAcls(encoded(load, ProductionLoads::ofApplication));
    }

    private static Target ofApplication(Target target) {
        return target.by(SecuredAccess.APPLICATION);
    }

    private static Case.LoadRun encoded(EncodedLoad load, UnaryOperator<Target> way) {
        return whenCompiled((target, seconds) -> Loads.onTopic(
                target, PARTITIONS, topic -> produce(way.apply(target), topic, load, new JsonEvents()::next, seconds)));
    }

    private static Loads.Produced produce(
            Target target, String topic, EncodedLoad load, Supplier<byte[]> values, double seconds) {
        try (EncodedProducers producers = new EncodedProducers(target, topic, load, values)) {
            var _ = producers.run(WARM_UP_SECONDS);
            Measured measured = withCompilerShare(target, () -> producers.run(seconds));
            return new Loads.Produced(measured, producers.acknowledgedRecords());
        }
    }

    private static Case.LoadRun underAcls(Case.LoadRun run) {
        return (target, seconds) -> UsersAndAcls.withApplication(target, () -> run.on(target, seconds));
    }

    private static Case.LoadRun besideFloor(Case.LoadRun run, boolean isCold) {
        Path directory = Path.of(System.getProperty("bench.home", ""), ".cache", "bench");
        return (target, seconds) ->
                run.on(target, seconds).with(FLOOR_CPU_PER_GIB, ReadFloor.cpuSecondsPerGib(directory, isCold));
    }

    private static Case.LoadRun onOneCore(Case.LoadRun run) {
        return (target, seconds) -> Affinity.apart(target.pids(), () -> run.on(target, seconds));
    }

    private static Case.LoadRun whenCompiled(Case.LoadRun run) {
        return (target, seconds) -> {
            for (int attempt = 1; ; attempt++) {
                Measured measured = withCompilerShare(target, () -> run.on(target, seconds));
                if (attempt == MAX_ATTEMPTS || !(measured.get(Metric.COMPILER_SHARE) > MAX_COMPILER_SHARE))
                    return measured;
            }
        };
    }

    /// Keeps a share that `run` has measured itself, without its preparations.
    private static Measured withCompilerShare(Target target, Supplier<Measured> run) {
        double before = ProcessFigures.compilerCpuSeconds(target.pids());
        Measured measured = run.get();
        if (!Double.isNaN(measured.get(Metric.COMPILER_SHARE))) return measured;
        double compilers = ProcessFigures.compilerCpuSeconds(target.pids()) - before;
        return measured.with(Metric.COMPILER_SHARE, compilers / measured.get(Metric.CPU_SECONDS));
    }

    /// The same batches, in turns with and without JSON Schema validation.
    private static Measured validated(BrokerProcess broker, HttpCalls registry) {
        FirstContact.awaitMetadata(broker);
        Target target = FirstContact.targetOf(broker);
        try (Topics topics = new Topics(target)) {
            AlternatingRuns.Turn turn = (with, seconds) -> validated(target, topics, registry, with, seconds);
            var _ = whenCompiled((_, seconds) -> turn.take(true, seconds)).on(target, SCHEMA_SECONDS);
            var _ = whenCompiled((_, seconds) -> turn.take(false, seconds)).on(target, SCHEMA_SECONDS);
            return AlternatingRuns.compare(SCHEMA_SECONDS, turn);
        }
    }

    private static Measured validated(Target target, Topics topics, HttpCalls registry, boolean isOn, double seconds) {
        String topic = topics.createReplicated(
                PARTITIONS, 1, Map.of("chronik.value.schema.validation", isOn ? "payload" : "off"));
        try {
            int id = registry.register(topic + "-value", "JSON", JsonEvents.SCHEMA);
            JsonEvents events = new JsonEvents();
            Supplier<byte[]> values = () -> WireFormat.withPrefix(id, SchemaType.JSON, List.of(), events.next());
            Loads.Produced produced = produce(target, topic, LARGE, values, seconds);
            Loads.checkCount(topics.count(topic, PARTITIONS), produced.acknowledged());
            byte[] cutOff = Arrays.copyOf(values.get(), 100);
            if (new JavaProducer(target, topic, cutOff, cutOff.length, 0).isRejected() != isOn)
                throw new IllegalStateException("the topic's validation is not in effect as configured");
            return produced.measured();
        } finally {
            topics.delete(topic);
        }
    }
}
