package io.chronik.bench.store;

import io.chronik.bench.broker.Directories;
import io.chronik.bench.load.Topics;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;

/// SeaweedFS on loopback, with one bucket that anyone may read. It is always killed when the benchmark exits.
public final class S3Server implements AutoCloseable {
    private static final String BUCKET = "chronik";
    private static final String ACCESS_KEY = "benchkey";
    private static final String SECRET_KEY = "benchsecret";
    private static final List<String> PARTS = List.of("s3", "master", "volume", "filer");
    private static final int FILER = 6;
    private static final int METRICS = 8;
    private static final Pattern SEGMENT_KEY = Pattern.compile("<Key>([^<]+\\.segment)</Key>");
    private static final Pattern REQUESTS = Pattern.compile("(?m)^SeaweedFS_s3_request_total\\{.*} (\\S+)$");

    private final HttpClient http = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .proxy(HttpClient.Builder.NO_PROXY)
            .build();
    private final Path directory;
    private final int firstPort = freePorts();
    private final Process process;

    private S3Server(Path work) throws IOException {
        Path installer = Path.of(System.getProperty("bench.home", "."), "testing/integration-tests/seaweedfs.sh");
        Process install = new ProcessBuilder(installer.toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String program = new String(install.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        if (install.onExit().join().exitValue() != 0) throw new IOException(installer + " has failed");
        directory = Files.createTempDirectory(Files.createDirectories(work), "seaweedfs-")
                .toAbsolutePath();
        Files.writeString(directory.resolve("s3.json"), """
                {"identities":[{"name":"anonymous","actions":["Read","List"]},
                 {"name":"bench","credentials":[{"accessKey":"%s","secretKey":"%s"}],
                  "actions":["Read","Write","List"]}]}
                """.formatted(ACCESS_KEY, SECRET_KEY));
        Path log = Files.createDirectories(work.resolve("logs")).resolve(directory.getFileName() + ".log");
        ProcessBuilder builder = new ProcessBuilder(command(program))
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().clear();
        builder.environment().putAll(Map.of("HOME", directory.toString(), "AWS_EC2_METADATA_DISABLED", "true"));
        process = builder.start();
        Runtime.getRuntime().addShutdownHook(new Thread(this::close));
    }

    /// Returns when the bucket exists. The first large object waits for a volume, so write one before measuring.
    public static S3Server start(Path work) {
        try {
            S3Server server = new S3Server(work);
            Topics.await(server::isWritable);
            return server;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public int port() {
        return firstPort;
    }

    /// A node's settings for this server, or for a proxy of it, at `port`.
    public Map<String, String> settings(int port) {
        return Map.of(
                "chronik.storage.url",
                "s3://" + BUCKET + "/bench",
                "chronik.storage.s3.endpoint",
                "http://127.0.0.1:" + port,
                "chronik.storage.s3.region",
                "us-east-1",
                "chronik.storage.s3.access.key.id",
                ACCESS_KEY,
                "chronik.storage.s3.secret.access.key",
                SECRET_KEY);
    }

    /// The S3 requests so far, as the server has counted them.
    public double requests() {
        return REQUESTS.matcher(text(METRICS, "/metrics"))
                .results()
                .mapToDouble(line -> Double.parseDouble(line.group(1)))
                .sum();
    }

    /// Downloads a topic's segments one after the other, and returns the MiB per second.
    public double download(Uuid topicId) {
        List<String> keys = SEGMENT_KEY
                .matcher(text(0, "/" + BUCKET + "?list-type=2&prefix=bench/topics/" + topicId))
                .results()
                .map(key -> key.group(1))
                .toList();
        if (keys.isEmpty()) throw new IllegalStateException("the store has no segments of " + topicId);
        byte[] buffer = new byte[1 << 20];
        long bytes = 0;
        long beginNs = System.nanoTime();
        for (String key : keys) {
            try (InputStream in = uri(0, "/" + BUCKET + "/" + key)
                    .toURL()
                    .openConnection(Proxy.NO_PROXY)
                    .getInputStream()) {
                for (int read; (read = in.read(buffer)) >= 0; ) bytes += read;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return bytes / (double) (1 << 20) / ((System.nanoTime() - beginNs) / 1e9);
    }

    public void kill() {
        process.destroyForcibly().onExit().join();
    }

    @Override
    public synchronized void close() {
        kill();
        http.shutdownNow();
        Directories.delete(directory);
    }

    private List<String> command(String program) {
        List<String> command = new ArrayList<>(List.of(
                program,
                "server",
                "-dir=.",
                "-ip=127.0.0.1",
                "-ip.bind=127.0.0.1",
                "-master.telemetry=false",
                "-master.peers=none",
                "-master.volumeSizeLimitMB=4096",
                "-volume.max=64",
                "-volume.minFreeSpace=0",
                "-s3",
                "-s3.config=s3.json",
                "-s3.port.iceberg=0",
                "-filer.localSocket=f.sock",
                "-s3.localSocket=s.sock",
                "-metricsIp=127.0.0.1",
                "-metricsPort=" + (firstPort + METRICS)));
        int port = firstPort;
        for (String part : PARTS) {
            command.add("-" + part + ".port=" + port++);
            command.add("-" + part + ".port.grpc=" + port++);
        }
        return command;
    }

    /// A file that is written through the filer creates the bucket.
    private boolean isWritable() {
        if (!process.isAlive()) throw new IllegalStateException("SeaweedFS has exited; see its log in logs/");
        try {
            HttpRequest put = HttpRequest.newBuilder(uri(FILER, "/buckets/" + BUCKET + "/probe"))
                    .PUT(HttpRequest.BodyPublishers.ofByteArray(new byte[4096]))
                    .build();
            http.sendAsync(put, HttpResponse.BodyHandlers.discarding()).join();
            return !text(0, "/" + BUCKET + "/probe").isEmpty();
        } catch (CompletionException | IllegalStateException notYet) {
            return false;
        }
    }

    private String text(int portIndex, String path) {
        HttpRequest get = HttpRequest.newBuilder(uri(portIndex, path)).build();
        HttpResponse<String> response =
                http.sendAsync(get, HttpResponse.BodyHandlers.ofString()).join();
        if (response.statusCode() != 200) throw new IllegalStateException("SeaweedFS: " + response);
        return response.body();
    }

    private URI uri(int portIndex, String path) {
        return URI.create("http://127.0.0.1:" + (firstPort + portIndex) + path);
    }

    /// The first of the consecutive ports that the server needs, above those of the brokers.
    private static int freePorts() {
        return IntStream.iterate(31_000, port -> port < 32_000, port -> port + METRICS + 1)
                .filter(first -> IntStream.rangeClosed(first, first + METRICS).allMatch(S3Server::isFree))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("no free ports"));
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return socket.isBound();
        } catch (IOException taken) {
            return false;
        }
    }
}
