package io.chronik.objectstore.s3;

import static java.util.Objects.requireNonNull;
import static org.awaitility.Awaitility.await;

import io.chronik.objectstore.Content;
import io.chronik.objectstore.ObjectStore;
import io.chronik.objectstore.StoreOptions;
import io.chronik.objectstore.open.ObjectStores;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

/// A real S3 server on loopback, with one bucket, for integration tests. Its data survives [#kill()].
public final class SeaweedFs implements AutoCloseable {
    public static final String BUCKET = "chronik";
    public static final String ACCESS_KEY = "testkey";
    public static final String SECRET_KEY = "testsecret";
    /// With [#SECRET_KEY], may read and list only.
    public static final String READER_ACCESS_KEY = "readerkey";
    /// The number of consecutive ports that the server needs.
    public static final int PORTS = 8;

    private static final List<String> PARTS = List.of("s3", "master", "volume", "filer");
    private static final Path INSTALLER = Path.of("../..", "testing", "integration-tests", "seaweedfs.sh");

    private final Path directory;
    private final int firstPort;
    private final String program = install();
    private final Thread killOnExit = new Thread(this::kill);
    private volatile @Nullable Process process;

    private SeaweedFs(Path directory, int firstPort) {
        this.directory = directory.toAbsolutePath();
        this.firstPort = firstPort;
    }

    /// Returns when the bucket can be written to.
    public static SeaweedFs start(Path directory, int firstPort) {
        SeaweedFs server = new SeaweedFs(directory, firstPort);
        Runtime.getRuntime().addShutdownHook(server.killOnExit);
        try {
            server.restart();
            return server;
        } catch (RuntimeException e) {
            server.close();
            throw e;
        }
    }

    public URI endpoint() {
        return URI.create("http://127.0.0.1:" + firstPort);
    }

    /// Options for the server at `endpoint`, which may be a [FaultyProxy].
    public static StoreOptions options(URI endpoint, Duration timeout) {
        return new StoreOptions(
                timeout,
                Optional.of(endpoint),
                Optional.of("us-east-1"),
                true,
                Optional.of(new StoreOptions.Keys(ACCESS_KEY, SECRET_KEY, "")),
                Optional.empty(),
                StoreOptions.Encryption.NONE,
                Optional.empty(),
                StoreOptions.Checksum.CRC32C);
    }

    /// A node's settings, as `name=value`, for a prefix of the bucket at `endpoint`.
    public static List<String> settings(URI endpoint, String prefix) {
        return List.of(
                "chronik.storage.url=" + url(prefix),
                "chronik.storage.s3.endpoint=" + endpoint,
                "chronik.storage.s3.region=us-east-1",
                "chronik.storage.s3.access.key.id=" + ACCESS_KEY,
                "chronik.storage.s3.secret.access.key=" + SECRET_KEY);
    }

    public static String url(String prefix) {
        return "s3://" + BUCKET + "/" + prefix;
    }

    /// The caller closes it.
    public ObjectStore open(String prefix) {
        return ObjectStores.open(url(prefix), options(endpoint(), Duration.ofSeconds(60)));
    }

    /// As `kill -9` does.
    public void kill() {
        Process running = process;
        if (running != null) running.destroyForcibly().onExit().join();
    }

    /// Returns when the bucket can be written to.
    public void restart() {
        kill();
        Path log = directory.resolve("weed.log");
        try {
            Files.createDirectories(directory.resolve("data"));
            Files.writeString(
                    directory.resolve("s3.json"), """
                    {"identities":[
                      {"name":"test","credentials":[{"accessKey":"%s","secretKey":"%s"}],"actions":["Admin","Read","Write","List"]},
                      {"name":"reader","credentials":[{"accessKey":"%s","secretKey":"%s"}],"actions":["Read","List"]}]}
                    """.formatted(ACCESS_KEY, SECRET_KEY, READER_ACCESS_KEY, SECRET_KEY));
            ProcessBuilder builder = new ProcessBuilder(command())
                    .directory(directory.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
            builder.environment().clear();
            builder.environment().put("HOME", directory.toString());
            builder.environment().put("AWS_EC2_METADATA_DISABLED", "true");
            process = builder.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        awaitWritable(log);
    }

    @Override
    public void close() {
        kill();
        Runtime.getRuntime().removeShutdownHook(killOnExit);
        // The server has no option for the place of these sockets.
        for (int index = 0; index < PARTS.size(); index++) {
            Path.of("/tmp", "seaweedfs-" + PARTS.get(index) + "-grpc-" + (firstPort + 2 * index + 1) + ".sock")
                    .toFile()
                    .delete();
        }
    }

    private List<String> command() {
        List<String> command = new ArrayList<>(List.of(
                program,
                "server",
                "-dir=" + directory.resolve("data"),
                "-ip=127.0.0.1",
                "-ip.bind=127.0.0.1",
                "-master.telemetry=false",
                "-master.peers=none",
                "-master.volumeSizeLimitMB=256",
                "-volume.max=64",
                "-volume.minFreeSpace=0",
                "-s3",
                "-s3.config=s3.json",
                "-s3.port.iceberg=0",
                "-filer.localSocket=f.sock",
                "-s3.localSocket=s.sock"));
        int port = firstPort;
        for (String part : PARTS) {
            command.add("-" + part + ".port=" + port++);
            command.add("-" + part + ".port.grpc=" + port++);
        }
        return command;
    }

    private void awaitWritable(Path log) {
        try (S3Client client = S3Client.builder()
                        .endpointOverride(endpoint())
                        .forcePathStyle(true)
                        .region(Region.US_EAST_1)
                        .credentialsProvider(
                                StaticCredentialsProvider.create(AwsBasicCredentials.create(ACCESS_KEY, SECRET_KEY)))
                        .build();
                ObjectStore store = open("ready")) {
            await("SeaweedFS, whose log is " + log)
                    .pollInSameThread()
                    .failFast(
                            "SeaweedFS has exited; see " + log,
                            () -> !requireNonNull(process).isAlive())
                    .ignoreExceptions()
                    .untilAsserted(() -> {
                        if (client.listBuckets().buckets().isEmpty())
                            client.createBucket(create -> create.bucket(BUCKET));
                        store.put("probe", Content.of(new byte[4096])).join();
                    });
        }
    }

    private static String install() {
        try {
            Process installer = new ProcessBuilder(INSTALLER.toString())
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
            String path = new String(installer.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
            if (installer.onExit().join().exitValue() != 0) throw new IllegalStateException(INSTALLER + " has failed");
            return path;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
