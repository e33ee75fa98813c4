package io.chronik.cli.schema;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.protocol.Failure;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The credentials and the CA of another registry. Secrets come from a file or the environment, because other users
/// can see the command line in `ps`.
final class SourceOptions {
    private static final String PASSWORD_VARIABLE = "CHRONIK_IMPORT_PASSWORD";
    private static final String TOKEN_VARIABLE = "CHRONIK_IMPORT_TOKEN";

    @Option(
            names = "--user",
            paramLabel = "NAME",
            description = "The source's user or API key, for Basic authentication.")
    private @Nullable String user;

    @Option(
            names = "--password-file",
            paramLabel = "FILE",
            description = "Read that user's password from this file, or from standard input with - (default: $"
                    + PASSWORD_VARIABLE + ").")
    private @Nullable Path passwordFile;

    @Option(
            names = "--token-file",
            paramLabel = "FILE",
            description = "Read a Bearer token for the source from this file (default: $" + TOKEN_VARIABLE + ").")
    private @Nullable Path tokenFile;

    @Option(names = "--ca-file", paramLabel = "FILE", description = "Trust the CA certificates in this PEM file.")
    private @Nullable Path caFile;

    /// Why the options do not fit together, or do not fit the source.
    Optional<String> misuse(boolean isUrl) {
        if (!isUrl && Stream.of(user, passwordFile, tokenFile, caFile).anyMatch(Objects::nonNull))
            return Optional.of("credentials and --ca-file only apply to a URL that starts with http:// or https://");
        if (user != null && tokenFile != null) return Optional.of("pass either --user or --token-file");
        if (user == null && passwordFile != null) return Optional.of("--password-file needs --user");
        if (user != null && user.contains(":"))
            return Optional.of("--user takes only the name; pass the password with --password-file");
        return Optional.empty();
    }

    /// The value of the `Authorization` header.
    Optional<String> authorization(Map<String, String> environment) {
        if (user != null) {
            String password = secret(passwordFile, environment.get(PASSWORD_VARIABLE))
                    .orElseThrow(() -> new Failure("--user needs --password-file or $" + PASSWORD_VARIABLE));
            return Optional.of("Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(UTF_8)));
        }
        return secret(tokenFile, environment.get(TOKEN_VARIABLE))
                .map(String::strip)
                .map(token -> {
                    // The HTTP client would reject it with a message that contains it.
                    if (!token.matches("\\p{Graph}+"))
                        throw new Failure("the token has spaces or non-ASCII characters");
                    return "Bearer " + token;
                });
    }

    private static Optional<String> secret(@Nullable Path file, @Nullable String variable) {
        if (file == null) return Optional.ofNullable(variable).filter(value -> !value.isEmpty());
        return Optional.of(SchemaFile.read(file)
                .lines()
                .findFirst()
                .filter(line -> !line.isEmpty())
                .orElseThrow(() -> new Failure("the first line of " + file + " is empty")));
    }

    Optional<SSLContext> trust() {
        return Optional.ofNullable(caFile).map(SourceOptions::trusting);
    }

    private static SSLContext trusting(Path file) {
        try {
            var certificates = CertificateFactory.getInstance("X.509")
                    .generateCertificates(
                            new ByteArrayInputStream(SchemaFile.read(file).getBytes(UTF_8)));
            if (certificates.isEmpty()) throw new CertificateException("the file is empty");
            KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            for (Certificate certificate : certificates) store.setCertificateEntry("ca-" + store.size(), certificate);
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(store);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException | IOException e) {
            throw new Failure("--ca-file " + file + " has no certificate in PEM format: " + e.getMessage(), e);
        }
    }
}
