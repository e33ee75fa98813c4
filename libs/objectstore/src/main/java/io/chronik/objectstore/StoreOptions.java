package io.chronik.objectstore;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/// How to reach a store. A directory uses only `timeout`.
///
/// @param timeout a request fails when it has taken this long to move its next 256 KiB, or to end
/// @param endpoint empty for Amazon S3
/// @param region empty to take it from the environment
/// @param pathStyle whether the bucket is named in the path and not in the host name
/// @param keys empty to use the AWS SDK's chain of credentials
/// @param caFile PEM certificates to trust in place of the JVM's
/// @param kmsKeyId empty for the bucket's default key
public record StoreOptions(
        Duration timeout,
        Optional<URI> endpoint,
        Optional<String> region,
        boolean pathStyle,
        Optional<Keys> keys,
        Optional<Path> caFile,
        Encryption encryption,
        Optional<String> kmsKeyId,
        Checksum checksum) {
    public static final StoreOptions DEFAULTS = new StoreOptions(
            Duration.ofSeconds(30),
            Optional.empty(),
            Optional.empty(),
            false,
            Optional.empty(),
            Optional.empty(),
            Encryption.NONE,
            Optional.empty(),
            Checksum.CRC32C);

    /// @param sessionToken empty for long-lived keys
    public record Keys(String accessKeyId, String secretAccessKey, String sessionToken) {
        @Override
        public String toString() {
            return "Keys[hidden]";
        }
    }

    /// The server-side encryption that each upload asks for. With `NONE` the bucket's default applies.
    public enum Encryption {
        NONE,
        AES256,
        KMS
    }

    /// The checksum that goes with each upload, for the store to verify.
    public enum Checksum {
        CRC32C,
        MD5,
        NONE
    }
}
