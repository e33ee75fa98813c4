package io.chronik.links.secret;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.base.Digests;
import io.chronik.host.config.NodeSettings;
import io.chronik.host.text.TextFile;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import javax.crypto.spec.SecretKeySpec;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.InvalidConfigurationException;

/// The key in `chronik.link.key.file`. The file is read at each use.
public record OperatorKey(String file) {
    public static final String SETTING = "chronik.link.key.file";
    private static final int MIN_CHARACTERS = 32;
    private static final String HMAC = "HmacSHA256";

    static Optional<OperatorKey> of(NodeSettings settings) {
        return settings.text(SETTING).filter(file -> !file.isBlank()).map(OperatorKey::new);
    }

    /// Adds a message if the file cannot be used.
    public static void check(NodeSettings settings, List<String> problems) {
        try {
            of(settings).ifPresent(OperatorKey::read);
        } catch (InvalidConfigurationException unusable) {
            problems.add(String.valueOf(unusable.getMessage()));
        }
    }

    byte[] derive(Uuid keyId) {
        return Digests.hmac(new SecretKeySpec(read().getBytes(UTF_8), HMAC), ("chronik link " + keyId).getBytes(UTF_8));
    }

    private String read() {
        try {
            String text = TextFile.read(Path.of(file)).strip().replace("\r\n", "\n");
            if (text.length() >= MIN_CHARACTERS) return text;
        } catch (IOException | InvalidPathException e) {
            throw new InvalidConfigurationException(SETTING + ": " + e.getMessage());
        }
        throw new InvalidConfigurationException(SETTING + ": the key needs at least " + MIN_CHARACTERS
                + " characters; create one with: openssl rand -base64 32");
    }
}
