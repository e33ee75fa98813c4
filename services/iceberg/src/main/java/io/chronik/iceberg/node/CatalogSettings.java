package io.chronik.iceberg.node;

import static java.util.Objects.requireNonNullElse;

import io.chronik.host.config.NodeSettings;
import io.chronik.host.text.PropertiesFile;
import io.chronik.iceberg.call.Job;
import io.chronik.protocol.Failure;
import java.io.IOException;
import java.net.URL;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// A node's settings for an external catalog.
public final class CatalogSettings {
    public static final String URL = "chronik.iceberg.catalog.url";
    public static final String FILE = "chronik.iceberg.catalog.config.file";
    public static final String NAMESPACE = "chronik.iceberg.catalog.namespace";

    static final String KEY_ID = "rest.access-key-id";
    static final String SECRET_KEY = "rest.secret-access-key";

    private static final String AUTH_TYPE = "rest.auth.type";
    private static final String SIGNER = "io.chronik.iceberg.table.SigV4Auth";

    private CatalogSettings() {}

    public static void check(NodeSettings settings, List<String> problems) {
        try {
            if (read(settings).isEmpty()
                    && (text(settings, FILE).isPresent()
                            || !text(settings, NAMESPACE).equals(Optional.of("chronik"))))
                problems.add(FILE + " and " + NAMESPACE + " are for an external catalog; set " + URL + " too");
        } catch (Failure e) {
            problems.add(String.valueOf(e.getMessage()));
        }
    }

    /// The catalog, with the node's AWS credentials, if it needs them.
    static Optional<Job.ExternalCatalog> resolve(NodeSettings settings) {
        return read(settings)
                .map(catalog -> SIGNER.equals(catalog.properties().get(AUTH_TYPE))
                                && !catalog.properties().containsKey(KEY_ID)
                        ? AwsKeys.addTo(catalog)
                        : catalog);
    }

    /// Reads the file each time, so that a token can be replaced.
    private static Optional<Job.ExternalCatalog> read(NodeSettings settings) {
        return text(settings, URL).map(url -> {
            if (!url.matches("https?://[^\\s@/]+(/\\S*)?"))
                throw new Failure(URL + " must be an http or https URL without a password");
            Map<String, String> properties = new TreeMap<>();
            text(settings, FILE)
                    .ifPresent(path -> entries(path)
                            .forEach(entry ->
                                    properties.put(entry.name(), entry.value().strip())));
            if (!url.equals(requireNonNullElse(properties.put("uri", url), url)))
                throw new Failure(FILE + " has another uri than " + URL + "; remove it");
            useOwnSigner(properties);
            return new Job.ExternalCatalog(
                    text(settings, NAMESPACE).orElseThrow(() -> new Failure(NAMESPACE + " must not be empty")),
                    properties);
        });
    }

    /// Iceberg's signer is in `iceberg-aws`, which Chronik does not ship.
    static void useOwnSigner(Map<String, String> properties) {
        boolean isEnabled = Boolean.parseBoolean(properties.remove("rest.sigv4-enabled"));
        if (!isEnabled && !"sigv4".equalsIgnoreCase(properties.get(AUTH_TYPE))) return;
        if (!properties.containsKey("rest.signing-region"))
            throw new Failure(FILE + ": SigV4 needs rest.signing-region");
        if (properties.containsKey(KEY_ID) != properties.containsKey(SECRET_KEY))
            throw new Failure(FILE + ": set both " + KEY_ID + " and " + SECRET_KEY + ", or neither");
        for (String name : List.of(
                "token",
                "credential",
                "rest.auth.basic.username",
                "client.credentials-provider",
                "client.assume-role.arn")) {
            if (properties.containsKey(name)) throw new Failure(FILE + ": SigV4 cannot be combined with " + name);
        }
        properties.put(AUTH_TYPE, SIGNER);
    }

    private static List<PropertiesFile.Entry> entries(String path) {
        try {
            PropertiesFile file = PropertiesFile.read(Path.of(path));
            if (!file.problems().isEmpty())
                throw new Failure(FILE + ": " + file.problems().getFirst());
            return file.entries();
        } catch (IOException e) {
            throw new Failure(FILE + ": " + e.getMessage(), e);
        }
    }

    private static Optional<String> text(NodeSettings settings, String name) {
        return settings.text(name).map(String::strip).filter(text -> !text.isEmpty());
    }
}
