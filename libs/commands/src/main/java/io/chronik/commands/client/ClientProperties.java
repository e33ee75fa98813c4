package io.chronik.commands.client;

import io.chronik.host.config.loader.ConfigProviders;
import io.chronik.host.config.loader.ConfigProviders.Resolution;
import io.chronik.host.config.loader.NameSuggestion;
import io.chronik.host.text.PropertiesFile;
import io.chronik.metadata.config.Placeholder;
import io.chronik.protocol.Failure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;

/// The Kafka client properties that the user supplied, each with the place where it was set. Kafka clients ignore
/// unknown names and might then connect to the wrong cluster, so a misspelled name is an error here.
public final class ClientProperties {
    private record Property(String value, String place) {}

    /// librdkafka's property names, and their equivalents in the Java client.
    private static final Map<String, String> LIBRDKAFKA_NAMES = Map.of(
            "metadata.broker.list", "bootstrap.servers",
            "sasl.mechanisms", "sasl.mechanism",
            "sasl.username", "sasl.jaas.config",
            "sasl.password", "sasl.jaas.config",
            "ssl.ca.location", "ssl.truststore.location",
            "ssl.certificate.location", "ssl.keystore.location",
            "ssl.key.location", "ssl.keystore.location");

    private final Map<String, Property> properties = new LinkedHashMap<>();

    /// The properties of a file, with its placeholders resolved. The caller validates those that `isExempt` accepts.
    public static Map<String, String> read(Path file, Predicate<String> isExempt) {
        ClientProperties read = new ClientProperties();
        read.readFile(file, isExempt);
        read.resolvePlaceholders(System.getenv());
        return read.values();
    }

    void readFile(Path file) {
        readFile(file, _ -> false);
    }

    private void readFile(Path file, Predicate<String> isExempt) {
        PropertiesFile read;
        try {
            read = PropertiesFile.read(file);
        } catch (IOException e) {
            throw new Failure("cannot read " + e.getMessage(), e);
        }
        List<String> problems = new ArrayList<>(read.problems());
        for (PropertiesFile.Entry entry : read.entries()) {
            problem(entry.name(), entry.value())
                    .filter(_ -> !isExempt.test(entry.name()))
                    .ifPresentOrElse(
                            problem -> problems.add(entry.place() + ": " + problem),
                            () -> properties.put(entry.name(), new Property(entry.value(), entry.place())));
        }
        if (!problems.isEmpty()) throw new Failure(String.join("; ", problems));
    }

    /// Overrides any earlier value.
    ///
    /// @throws IllegalArgumentException if the name is misspelled or the value is invalid
    void put(String name, String value, String place) {
        problem(name.strip(), value).ifPresent(problem -> {
            throw new IllegalArgumentException(place + " " + name + ": " + problem);
        });
        properties.put(name.strip(), new Property(value, place));
    }

    /// Fills in the placeholders of config providers (KIP-421). The Kafka client would send one that it cannot resolve
    /// as the password. It does not get the providers' declarations, so it resolves nothing a second time.
    void resolvePlaceholders(Map<String, String> environment) {
        ConfigProviders providers = new ConfigProviders(values(), environment);
        List<String> problems = new ArrayList<>(providers.problems());
        properties.keySet().removeIf(ConfigProviders::isDeclaration);
        for (Map.Entry<String, Property> entry : properties.entrySet()) {
            String name = entry.getKey();
            Property written = entry.getValue();
            if (Placeholder.in(name, written.value()).isEmpty()) continue;
            switch (providers.resolve(name, written.value())) {
                case Resolution.Failed(String problem) -> problems.add(written.place() + ": " + problem);
                case Resolution.Value(String text) -> {
                    if (!LIBRDKAFKA_NAMES.containsKey(name)
                            && problem(name, text).isPresent())
                        problems.add(written.place() + ": " + name + ": the value from the config provider is not"
                                + " valid for this property; correct it there");
                    entry.setValue(new Property(text, written.place()));
                }
            }
        }
        if (!problems.isEmpty()) throw new Failure(String.join("; ", problems));
    }

    Map<String, String> values() {
        Map<String, String> values = new LinkedHashMap<>();
        properties.forEach((name, property) -> values.put(name, property.value()));
        return values;
    }

    /// Where `name` was set; empty when it was not.
    String place(String name) {
        Property property = properties.get(name);
        return property == null ? "" : property.place();
    }

    private static Optional<String> problem(String name, String value) {
        for (ConfigDef known :
                List.of(AdminClientConfig.configDef(), ProducerConfig.configDef(), ConsumerConfig.configDef())) {
            ConfigDef.ConfigKey key = known.configKeys().get(name);
            if (key != null) return valueProblem(key, value);
        }
        return meant(name).map(meant -> name + " is not a Kafka client property; use " + meant);
    }

    private static Optional<String> valueProblem(ConfigDef.ConfigKey key, String value) {
        if (!Placeholder.in(key.name, value).isEmpty()) return Optional.empty(); // Checked when it is resolved.
        try {
            Object parsed = ConfigDef.parseType(key.name, value, key.type);
            if (key.validator != null) key.validator.ensureValid(key.name, parsed);
            return Optional.empty();
        } catch (ConfigException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /// The known name of which `written` is probably a misspelling. Other unknown names are allowed, because
    /// plugins define their own properties.
    private static Optional<String> meant(String written) {
        if (LIBRDKAFKA_NAMES.containsKey(written)) return Optional.ofNullable(LIBRDKAFKA_NAMES.get(written));
        String dotted = written.toLowerCase(Locale.ROOT).replaceAll("[-_]", ".");
        return Stream.of(AdminClientConfig.configNames(), ProducerConfig.configNames(), ConsumerConfig.configNames())
                .flatMap(Set::stream)
                .filter(name -> NameSuggestion.isSlip(dotted, name))
                .sorted()
                .findFirst();
    }
}
