package io.chronik.protocol.extension;

import io.chronik.protocol.Failure;
import java.util.Map;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.protocol.Errors;

/// Sends the requests of [Extension]s to a cluster. It connects on first use. Thread-safe; requests are sent one at a
/// time.
public final class ExtensionClient implements AutoCloseable {
    /// Longer than a node waits for the controller.
    private static final int TIMEOUT_MS = 45_000;

    private final BootstrapConnection connection;

    /// The cause of a failure at a broker that does not know the extension.
    private static final class UnknownExtension extends UnsupportedVersionException {
        private static final long serialVersionUID = 1;

        UnknownExtension(String message) {
            super(message);
        }
    }

    /// `properties` are admin client properties, including TLS and SASL.
    public ExtensionClient(Map<String, Object> properties) {
        this(properties, TIMEOUT_MS);
    }

    /// A client for requests that take the node long.
    public ExtensionClient(Map<String, Object> properties, int timeoutMs) {
        connection = new BootstrapConnection(properties, timeoutMs);
    }

    /// Whether `failure` means that the broker is not Chronik, or an older release.
    public static boolean isUnsupported(Failure failure) {
        return failure.getCause() instanceof UnknownExtension;
    }

    /// Sends the request at most once, and blocks until the response arrives.
    ///
    /// @throws Failure if no broker responds, or the broker [lacks the extension][#isUnsupported]. If the node
    ///     rejects the request, the failure has the node's message, and its `ApiException` as the cause.
    public synchronized <Q, A> A send(Extension<Q, A> extension, Q request) {
        DescribeClusterResponseData carrier;
        try {
            carrier = connection.sendOnce(extension.request(request));
        } catch (Failure failure) {
            throw failure.getCause() instanceof UnsupportedVersionException ? unsupported(extension) : failure;
        }
        if (carrier.errorCode() != Errors.NONE.code()) {
            ApiException error = Errors.forCode(carrier.errorCode()).exception(carrier.errorMessage());
            throw new Failure(String.valueOf(error.getMessage()), error);
        }
        try {
            return extension.responseIn(carrier).orElseThrow(() -> unsupported(extension));
        } catch (MalformedMessage e) {
            throw new Failure(
                    "cannot read the response of " + connection.address() + ": " + e.getMessage()
                            + "; use the same release of Chronik as the cluster",
                    e);
        }
    }

    private Failure unsupported(Extension<?, ?> extension) {
        String message = "the broker at " + connection.address() + " does not support " + extension.feature()
                + ": it is Apache Kafka, or an older release of Chronik";
        return new Failure(message, new UnknownExtension(message));
    }

    @Override
    public synchronized void close() {
        connection.close();
    }
}
