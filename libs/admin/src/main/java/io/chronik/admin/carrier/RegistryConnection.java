package io.chronik.admin.carrier;

import io.chronik.protocol.Failure;
import io.chronik.protocol.NodeClient;
import io.chronik.protocol.extension.BootstrapConnection;
import io.chronik.schemas.protocol.RegistryRequest;
import io.chronik.schemas.protocol.RegistryResponse;
import java.util.Map;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeClusterResponseData;

/// Sends requests to the schema registry of a cluster, through the first bootstrap server that responds. It
/// connects on first use. Thread-safe; requests are sent one at a time.
public final class RegistryConnection implements AutoCloseable {
    /// Longer than a node retries a request across a failover.
    private static final int TIMEOUT_MS = 30_000;

    private final BootstrapConnection connection;

    /// `properties` are admin client properties, including TLS and SASL.
    public RegistryConnection(Map<String, Object> properties) {
        connection = new BootstrapConnection(properties, TIMEOUT_MS);
    }

    /// Whether `failure` means that the broker has no built-in schema registry.
    public static boolean isUnsupported(Failure failure) {
        return failure.getCause() instanceof UnsupportedVersionException;
    }

    /// Blocks until the response arrives. An error of the registry's API is returned as a response.
    ///
    /// @throws Failure if no broker responds, authentication fails, or the broker [has no registry][#isUnsupported]
    public synchronized RegistryResponse send(RegistryRequest request) {
        DescribeClusterRequestData carrier = RegistryCodec.EXTENSION.request(request);
        try {
            boolean isRead = request.method().equals("GET");
            return responseIn(isRead ? connection.sendToAny(carrier) : connection.sendOnce(carrier));
        } catch (Failure failure) {
            throw isUnsupported(failure) ? noRegistry() : failure;
        }
    }

    private RegistryResponse responseIn(DescribeClusterResponseData carrier) {
        NodeClient.check(carrier.errorCode(), carrier.errorMessage(), "the schema registry at " + connection.address());
        return RegistryCodec.EXTENSION.responseIn(carrier).orElseThrow(this::noRegistry);
    }

    private Failure noRegistry() {
        String message =
                "the broker at " + connection.address() + " has no built-in schema registry: it is Apache Kafka,"
                        + " an older Chronik, or has chronik.registry.enable=false";
        return new Failure(message, new UnsupportedVersionException(message));
    }

    @Override
    public synchronized void close() {
        connection.close();
    }
}
