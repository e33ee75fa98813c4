package io.chronik.bench.broker;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// A broker's TLS key and certificate. The JDK's keytool creates them, and they are deleted when the benchmark
/// ends.
record Certificate(Path directory) {
    /// Of a file that nobody else can read and that is gone soon.
    static final String PASSWORD = "bench-only";

    /// In a new directory below `work`.
    static Certificate make(Path work) {
        try {
            Path directory = Files.createTempDirectory(work, "tls-");
            Runtime.getRuntime().addShutdownHook(new Thread(() -> Directories.delete(directory)));
            Certificate made = new Certificate(directory);
            made.keytool(
                    "-genkeypair",
                    "-keyalg",
                    "EC",
                    "-groupname",
                    "secp256r1",
                    "-dname",
                    "CN=bench",
                    "-ext",
                    "san=ip:127.0.0.1",
                    "-validity",
                    "2");
            made.keytool("-exportcert", "-rfc", "-file", made.trusted().toString());
            return made;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// PKCS12 with both.
    Path store() {
        return directory.resolve("node.p12");
    }

    /// PEM with the certificate alone, for clients.
    Path trusted() {
        return directory.resolve("trusted.pem");
    }

    private void keytool(String... what) throws IOException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
        command.addAll(List.of(what));
        command.addAll(List.of(
                "-alias", "node", "-keystore", store().toString(), "-storetype", "PKCS12", "-storepass", PASSWORD));
        BrokerProcess.run(command, directory);
    }
}
