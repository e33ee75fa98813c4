package io.chronik.tiers.store;

import io.chronik.host.config.NodeSettings;
import io.chronik.objectstore.StoreOptions;
import io.chronik.objectstore.StoreOptions.Checksum;
import io.chronik.objectstore.StoreOptions.Encryption;
import io.chronik.objectstore.StoreOptions.Keys;
import io.chronik.objectstore.StoreUrl;
import io.chronik.objectstore.s3.TlsSockets;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;

/// Reads `chronik.storage.url` and the settings that say how to reach a store. The latter apply to every store that a
/// node uses, also to the one that it restores from.
public final class StoreSettings {
    public static final String URL = "chronik.storage.url";
    private static final String TIMEOUT = "chronik.storage.timeout.ms";
    private static final String ENDPOINT = "chronik.storage.s3.endpoint";
    private static final String REGION = "chronik.storage.s3.region";
    private static final String PATH_STYLE = "chronik.storage.s3.path.style";
    private static final String ACCESS_KEY_ID = "chronik.storage.s3.access.key.id";
    private static final String SECRET_ACCESS_KEY = "chronik.storage.s3.secret.access.key";
    private static final String SESSION_TOKEN = "chronik.storage.s3.session.token";
    private static final String CA_FILE = "chronik.storage.s3.ca.file";
    private static final String ENCRYPTION = "chronik.storage.s3.encryption";
    private static final String KMS_KEY_ID = "chronik.storage.s3.kms.key.id";
    private static final String CHECKSUM = "chronik.storage.s3.checksum";

    private StoreSettings() {}

    /// The normalized URL of the cluster's own store. The settings must have passed [#check].
    public static Optional<String> url(NodeSettings settings) {
        Optional<String> url = text(settings, URL);
        return url.isEmpty() ? url : Optional.of(StoreUrl.parse(url.get()).toString());
    }

    /// The settings must have passed [#check].
    public static StoreOptions options(NodeSettings settings) {
        Optional<URI> endpoint = text(settings, ENDPOINT).map(StoreSettings::endpoint);
        return new StoreOptions(
                Duration.ofMillis(settings.number(TIMEOUT)),
                endpoint,
                text(settings, REGION),
                text(settings, PATH_STYLE).map(Boolean::parseBoolean).orElse(endpoint.isPresent()),
                text(settings, ACCESS_KEY_ID)
                        .map(id -> new Keys(
                                id,
                                text(settings, SECRET_ACCESS_KEY).orElseThrow(),
                                text(settings, SESSION_TOKEN).orElse(""))),
                text(settings, CA_FILE).map(Path::of),
                encryption(settings),
                text(settings, KMS_KEY_ID),
                Checksum.valueOf(text(settings, CHECKSUM).orElseThrow().toUpperCase(Locale.ROOT)));
    }

    /// Adds a message for each problem. It reads the CA file, but does not contact the store.
    public static void check(NodeSettings settings, List<String> problems) {
        boolean anySet = false;
        for (String name : settings.set().keySet()) anySet |= name.startsWith("chronik.storage.");
        if (!anySet) return;

        attempt(() -> url(settings), URL + " is invalid. ", problems);
        text(settings, ENDPOINT).ifPresent(text -> attempt(() -> endpoint(text), "", problems));
        text(settings, CA_FILE)
                .ifPresent(file -> attempt(() -> TlsSockets.trusting(Optional.of(Path.of(file))), "", problems));
        if (!text(settings, REGION).orElse("").matches("[A-Za-z0-9_-]{0,63}"))
            problems.add(REGION + " must be the name of a region, such as eu-west-1");
        needs(settings, ACCESS_KEY_ID, SECRET_ACCESS_KEY, problems);
        needs(settings, SECRET_ACCESS_KEY, ACCESS_KEY_ID, problems);
        needs(settings, SESSION_TOKEN, ACCESS_KEY_ID, problems);
        // These go into headers, and the JDK's complaint about a header would repeat its value.
        for (String name : List.of(ACCESS_KEY_ID, SESSION_TOKEN, KMS_KEY_ID)) {
            if (!text(settings, name).orElse("").matches("[!-~]*"))
                problems.add(name + " must be printable ASCII without spaces or line breaks");
        }
        if (text(settings, KMS_KEY_ID).isPresent() && encryption(settings) != Encryption.KMS) {
            problems.add(KMS_KEY_ID + " needs " + ENCRYPTION + "=aws:kms");
        }
        if (text(settings, CA_FILE).isPresent()
                && text(settings, ENDPOINT).orElse("").startsWith("http://")) {
            problems.add(CA_FILE + " is set, but " + ENDPOINT + " uses no TLS; start it with https://");
        }
    }

    private static Encryption encryption(NodeSettings settings) {
        return switch (text(settings, ENCRYPTION).orElse("none").toLowerCase(Locale.ROOT)) {
            case "aes256" -> Encryption.AES256;
            case "aws:kms" -> Encryption.KMS;
            default -> Encryption.NONE;
        };
    }

    private static URI endpoint(String text) {
        String expected = ENDPOINT
                + " must be https://HOST[:PORT] or http://HOST[:PORT], without credentials; the bucket belongs in "
                + URL;
        try {
            URI uri = new URI(text);
            boolean valid = ("http".equals(uri.getScheme()) || "https".equals(uri.getScheme()))
                    && uri.getHost() != null
                    && uri.getPort() <= 65_535
                    && uri.getPort() != 0
                    && uri.getRawUserInfo() == null
                    && uri.getRawQuery() == null
                    && uri.getRawFragment() == null;
            if (!valid) throw new IllegalArgumentException(expected);
            return uri;
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException(expected, e);
        }
    }

    private static void needs(NodeSettings settings, String name, String other, List<String> problems) {
        if (text(settings, name).isPresent() && text(settings, other).isEmpty())
            problems.add(name + " is set, but " + other + " is not; set both");
    }

    private static void attempt(Supplier<?> parse, String lead, List<String> problems) {
        try {
            var _ = parse.get();
        } catch (IllegalArgumentException e) {
            problems.add(lead + e.getMessage());
        }
    }

    /// An empty value counts as unset, since templates often leave one.
    private static Optional<String> text(NodeSettings settings, String name) {
        Optional<String> text = settings.text(name);
        return text.isPresent() && text.get().isEmpty() ? Optional.empty() : text;
    }
}
