package io.chronik.cli.schema;

import io.chronik.admin.schema.RegistryClient;
import io.chronik.admin.schema.RegistryError;
import io.chronik.admin.schema.SchemaDefinition;
import io.chronik.admin.schema.SchemaVersion;
import io.chronik.base.SchemaBinding;
import io.chronik.protocol.Failure;
import io.chronik.schemas.SchemaType;
import io.chronik.schemas.wire.WireFormat;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

/// Changes the schemas, subjects, aliases and binding of one topic at random. Every schema has two numbers, `y` and a
/// name that later versions replace, in either order. So any record can be decoded with any schema, and the values show
/// which one it was.
final class RandomSchemas {
    static final List<String> FIELDS = List.of("y", "x0", "x1", "x2");

    private final RegistryClient registry;
    private final String topic;
    private final Random random;
    private final List<String> contexts;
    private final List<SchemaVersion> versions = new ArrayList<>();
    private final List<String> history = new ArrayList<>();
    private final Map<String, String> settings = new HashMap<>();

    RandomSchemas(RegistryClient registry, String topic, long seed) {
        this.registry = registry;
        this.topic = topic;
        random = new Random(seed);
        contexts = List.of("", ":." + topic + "-a:", ":." + topic + "-b:");
        registry.setCompatibility("", "NONE");
        for (String context : contexts) register(context + topic + "-value");
    }

    Map<String, String> settings() {
        return settings;
    }

    /// Its id may be unknown so far.
    byte[] payload() {
        int id = random.nextInt(4) == 0 ? 1 + random.nextInt(5) : any(versions).id();
        // Two positive numbers of one byte each
        byte[] numbers = {(byte) (2 + 2 * random.nextInt(30)), (byte) (2 + 2 * random.nextInt(30))};
        return WireFormat.withPrefix(id, SchemaType.AVRO, List.of(), numbers);
    }

    void change() {
        try {
            switch (random.nextInt(10)) {
                case 0 -> set(SchemaBinding.CONTEXT, any(List.of(".", "." + topic + "-a", "." + topic + "-b")));
                case 1 -> set(SchemaBinding.BASE_NAME, any(List.of(topic, topic + ".base")));
                case 2 -> set("chronik.value.subject.name.strategy", any(List.of("topic", "record", "topic-record")));
                case 3 -> alias(any(contexts) + topic + "-value");
                case 4, 5 -> delete(any(versions), random.nextBoolean());
                case 6 -> register(anySubject());
                default -> register(any(versions).subject());
            }
        } catch (Failure e) {
            if (!RegistryError.hasStatus(e, 404)) throw e;
            history.add("which was not there");
        }
    }

    private void set(String name, String value) {
        history.add(name + "=" + value);
        settings.put(name, value);
    }

    private void alias(String subject) {
        String target = anySubject();
        history.add("alias " + subject + " to " + target);
        if (target.equals(subject) || random.nextInt(3) == 0) registry.deleteConfig(subject);
        else registry.updateConfig(subject, "{\"alias\":\"" + (target.startsWith(":") ? "" : ":.:") + target + "\"}");
    }

    private void delete(SchemaVersion version, boolean isPermanent) {
        history.add((isPermanent ? "erase " : "delete ") + version.label());
        var _ = registry.delete(version.subject(), Optional.of(Integer.toString(version.version())), isPermanent);
    }

    private void register(String subject) {
        int name = random.nextInt(3);
        String x = "{'name':'x%d','type':'long','aliases':['x%d']}".formatted(name, (name + 2) % 3);
        String y = "{'name':'y','type':'long'}";
        String text = "{'type':'record','name':'R%s','fields':[%s]}"
                .formatted(topic, random.nextBoolean() ? x + "," + y : y + "," + x)
                .replace('\'', '"');
        SchemaVersion version =
                registry.register(subject, SchemaDefinition.of(SchemaType.AVRO, text, List.of()), false);
        history.add("register " + version.label() + " as id " + version.id() + ": " + text);
        versions.add(version);
    }

    private String anySubject() {
        return any(contexts)
                + any(List.of(
                        topic + "-value", topic + "-key", topic + ".base-value", "R" + topic, topic + "-R" + topic));
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    @Override
    public String toString() {
        return topic + " after:\n" + String.join("\n", history);
    }
}
