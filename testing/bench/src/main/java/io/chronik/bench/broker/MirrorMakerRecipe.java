package io.chronik.bench.broker;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// MirrorMaker 2 in its dedicated mode, with the JVM flags of Kafka's broker. It is no broker, but it is started,
/// paused and measured like one.
public record MirrorMakerRecipe(Map<String, String> settings) implements Recipe {
    /// Tuned for throughput. With its defaults (one task, batches of 16 KiB, one request in flight) it is far slower.
    private static final Map<String, String> TUNING = Map.of(
            "tasks.max", String.valueOf(Runtime.getRuntime().availableProcessors()),
            "source.consumer.max.poll.records", "5000",
            "source.consumer.receive.buffer.bytes", "-1",
            "target.producer.batch.size", "262144",
            "target.producer.send.buffer.bytes", "-1",
            "target.producer.enable.idempotence", "true",
            "target.producer.max.in.flight.requests.per.connection", "5");

    public MirrorMakerRecipe {
        settings = Map.copyOf(settings);
    }

    /// Copies the records of `topic` under the same name, and nothing else.
    public static MirrorMakerRecipe copying(String topic, String sourceBootstrap, String targetBootstrap) {
        Map<String, String> settings = new TreeMap<>(TUNING);
        settings.put("clusters", "source,target");
        settings.put("source.bootstrap.servers", sourceBootstrap);
        settings.put("target.bootstrap.servers", targetBootstrap);
        settings.put("source->target.enabled", "true");
        settings.put("source->target.topics", topic);
        settings.put("replication.policy.class", "org.apache.kafka.connect.mirror.IdentityReplicationPolicy");
        for (String work : List.of("emit.heartbeats", "emit.checkpoints", "sync.topic.acls"))
            settings.put(work + ".enabled", "false");
        for (String kind : List.of("", "offset-syncs.topic.", "config.storage.", "offset.storage.", "status.storage."))
            settings.put(kind + "replication.factor", "1");
        // It must keep its tasks while it is paused.
        settings.put("target.session.timeout.ms", "600000");
        settings.put("target.rebalance.timeout.ms", "600000");
        return new MirrorMakerRecipe(settings);
    }

    @Override
    public String name() {
        return "mirrormaker";
    }

    @Override
    public List<List<String>> prepare(Path directory, NodePlacement seat) {
        String properties = settings.entrySet().stream()
                .map(setting -> setting.getKey() + "=" + setting.getValue() + "\n")
                .collect(Collectors.joining());
        try {
            Files.writeString(directory.resolve("mirrormaker.properties"), properties);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return List.of();
    }

    @Override
    public List<String> start(Path directory, NodePlacement seat) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(KafkaRecipe.FLAGS);
        try {
            Path classPath = Path.of(System.getProperty("bench.mirrormaker.classpath", "missing"));
            command.addAll(List.of("-cp", Files.readString(classPath).strip()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        command.add("org.apache.kafka.connect.mirror.MirrorMaker");
        command.add(directory.resolve("mirrormaker.properties").toString());
        return command;
    }

    @Override
    public Map<String, String> environment() {
        return Map.of();
    }

    @Override
    public Recipe with(Map<String, String> more) {
        Map<String, String> all = new TreeMap<>(settings);
        all.putAll(more);
        return new MirrorMakerRecipe(all);
    }
}
