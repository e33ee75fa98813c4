package io.chronik.cli.record;

import io.chronik.admin.carrier.RegistryConnection;
import io.chronik.admin.schema.BoundSubjects;
import io.chronik.admin.schema.RecordEncoder;
import io.chronik.admin.schema.RecordPart;
import io.chronik.admin.schema.RegistryClient;
import io.chronik.admin.schema.RegistryError;
import io.chronik.cli.schema.VersionConverter;
import io.chronik.protocol.Failure;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options of `chronik produce` that choose the schemas of keys and values.
final class EncodingOptions {
    @Option(
            names = {"--schema", "--value-schema"},
            description =
                    "Read values as JSON, and encode them with the latest schema of the subject TOPIC-value, in the topic's context.")
    private boolean valueSchema;

    @Option(
            names = {"--value-subject", "--subject"},
            paramLabel = "SUBJECT",
            description = "Like --schema, with this subject.")
    private @Nullable String valueSubject;

    @Option(
            names = "--value-version",
            paramLabel = VersionConverter.LABEL,
            converter = VersionConverter.class,
            description = "Like --schema, with this version.")
    private @Nullable String valueVersion;

    @Option(
            names = "--value-message",
            paramLabel = "NAME",
            description = "Like --schema, with this Protobuf message (default: the schema's first).")
    private @Nullable String valueMessage;

    @Option(
            names = "--key-schema",
            description =
                    "Read keys as JSON, and encode them with the latest schema of the subject TOPIC-key, in the topic's context.")
    private boolean keySchema;

    @Option(names = "--key-subject", paramLabel = "SUBJECT", description = "Like --key-schema, with this subject.")
    private @Nullable String keySubject;

    @Option(
            names = "--key-version",
            paramLabel = VersionConverter.LABEL,
            converter = VersionConverter.class,
            description = "Like --key-schema, with this version.")
    private @Nullable String keyVersion;

    @Option(
            names = "--key-message",
            paramLabel = "NAME",
            description = "Like --key-schema, with this Protobuf message.")
    private @Nullable String keyMessage;

    boolean encodesKeys() {
        return keySchema || keySubject != null || keyVersion != null || keyMessage != null;
    }

    boolean encodesValues() {
        return valueSchema || valueSubject != null || valueVersion != null || valueMessage != null;
    }

    /// Fetches the schemas. Without any of the options, nothing is fetched.
    LineEncoder encoder(String topic, Supplier<Map<String, Object>> properties, Consumer<String> warnings) {
        if (!encodesKeys() && !encodesValues()) return new LineEncoder(null, null);
        try (RegistryConnection registry = new RegistryConnection(properties.get(), warnings)) {
            RegistryClient client = new RegistryClient(registry::send);
            BoundSubjects bound = new BoundSubjects(client, topic);
            return new LineEncoder(
                    encodesKeys()
                            ? encoder(client, subject(bound, RecordPart.KEY, keySubject), keyVersion, keyMessage)
                            : null,
                    encodesValues()
                            ? encoder(
                                    client, subject(bound, RecordPart.VALUE, valueSubject), valueVersion, valueMessage)
                            : null);
        }
    }

    private static String subject(BoundSubjects bound, RecordPart part, @Nullable String named) {
        return named != null ? named : bound.subject(part);
    }

    private static RecordEncoder encoder(
            RegistryClient client, String subject, @Nullable String version, @Nullable String message) {
        try {
            return RecordEncoder.of(
                    client,
                    subject,
                    Objects.requireNonNullElse(version, RegistryClient.LATEST),
                    Optional.ofNullable(message));
        } catch (Failure e) {
            if (version != null || !RegistryError.hasStatus(e, 404)) throw e;
            throw new Failure(
                    "subject " + subject + " has no schema; add one with `chronik schema register " + subject
                            + " FILE`",
                    e);
        }
    }
}
