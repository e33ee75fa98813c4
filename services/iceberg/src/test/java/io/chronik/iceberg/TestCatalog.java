package io.chronik.iceberg;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.iceberg.LocationProviders;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableMetadataParser;
import org.apache.iceberg.TableOperations;
import org.apache.iceberg.exceptions.CommitFailedException;
import org.apache.iceberg.io.FileIO;
import org.apache.iceberg.io.LocationProvider;
import org.apache.iceberg.rest.RESTSerializers;
import org.apache.iceberg.rest.requests.CreateTableRequest;
import org.apache.iceberg.rest.requests.UpdateTableRequest;
import org.apache.iceberg.rest.responses.ErrorResponse;
import org.jspecify.annotations.Nullable;

/// A REST catalog with one table, on loopback. Another engine changes the table through its operations.
final class TestCatalog implements TableOperations, AutoCloseable {
    volatile boolean losesNextResponse;

    /// Runs once, when the next commit has arrived.
    final AtomicReference<Runnable> beforeCommit = new AtomicReference<>(() -> {});

    private final ObjectMapper json = new ObjectMapper()
            .setVisibility(PropertyAccessor.FIELD, JsonAutoDetect.Visibility.ANY)
            .setPropertyNamingStrategy(PropertyNamingStrategies.KEBAB_CASE);
    private final FileIO files;
    private final HttpServer server;
    private volatile @Nullable TableMetadata metadata;

    TestCatalog(FileIO files) throws IOException {
        this.files = files;
        RESTSerializers.registerAll(json);
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(Thread::startVirtualThread);
        server.createContext("/", this::handle);
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    void drop() {
        metadata = null;
    }

    private void handle(HttpExchange exchange) throws IOException {
        Object body = "Bearer secret".equals(exchange.getRequestHeaders().getFirst("Authorization"))
                ? respond(exchange)
                : error(401);
        byte[] bytes = json.writeValueAsBytes(body);
        exchange.getResponseHeaders().add("Connection", "close");
        exchange.sendResponseHeaders(body instanceof ErrorResponse error ? error.code() : 200, bytes.length);
        try (exchange) {
            exchange.getResponseBody().write(bytes);
        }
    }

    private Object respond(HttpExchange exchange) throws IOException {
        switch (exchange.getRequestMethod() + " "
                + exchange.getRequestURI().getPath().replace("/v1/namespaces/chronik", "")) {
            case "GET /v1/config" -> {
                return Map.of("defaults", Map.of(), "overrides", Map.of());
            }
            case "POST /v1/namespaces" -> {
                return Map.of("namespace", List.of("chronik"));
            }
            case "DELETE /tables/t" -> {
                drop();
                return Map.of();
            }
            case "POST /tables" -> {
                var request = json.readValue(exchange.getRequestBody(), CreateTableRequest.class);
                commit(
                        null,
                        TableMetadata.newTableMetadata(
                                request.schema(),
                                PartitionSpec.unpartitioned(),
                                request.location(),
                                request.properties()));
            }
            case "POST /tables/t" -> {
                var request = json.readValue(exchange.getRequestBody(), UpdateTableRequest.class);
                beforeCommit.getAndSet(() -> {}).run();
                try {
                    request.requirements().forEach(requirement -> requirement.validate(current()));
                } catch (CommitFailedException _) {
                    return error(409);
                }
                TableMetadata.Builder next = TableMetadata.buildFrom(current());
                request.updates().forEach(update -> update.applyTo(next));
                commit(current(), next.build());
                if (losesNextResponse) {
                    losesNextResponse = false;
                    return error(500);
                }
            }
            case "GET /tables/t" -> {}
            default -> {
                return error(404);
            }
        }
        return metadata == null
                ? error(404)
                : Map.of("metadata-location", current().metadataFileLocation(), "metadata", current());
    }

    private static ErrorResponse error(int status) {
        return ErrorResponse.builder()
                .responseCode(status)
                .withType("Error")
                .withMessage("status " + status)
                .build();
    }

    @Override
    public TableMetadata current() {
        return requireNonNull(metadata);
    }

    @Override
    public TableMetadata refresh() {
        return current();
    }

    @Override
    public void commit(@Nullable TableMetadata base, TableMetadata changed) {
        metadata = TableMetadataParser.fromJson(
                changed.location() + "/metadata/" + UUID.randomUUID() + ".metadata.json",
                TableMetadataParser.toJson(changed));
    }

    @Override
    public FileIO io() {
        return files;
    }

    @Override
    public String metadataFileLocation(String name) {
        return current().location() + "/metadata/" + name;
    }

    @Override
    public LocationProvider locationProvider() {
        return LocationProviders.locationsFor(current().location(), Map.of());
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
