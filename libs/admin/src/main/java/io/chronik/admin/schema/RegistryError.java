package io.chronik.admin.schema;

import io.chronik.admin.carrier.RegistryConnection;
import io.chronik.protocol.Failure;
import io.chronik.protocol.HttpStatus;
import io.chronik.protocol.JsonObject;
import io.chronik.schemas.protocol.RegistryResponse;
import java.util.Optional;

/// An error response of a registry. It is the cause of the [Failure] that [RegistryClient] throws.
public final class RegistryError extends RuntimeException implements HttpStatus {
    private static final long serialVersionUID = 1;

    private final int status;
    private final int code;

    private RegistryError(int status, int code, String message) {
        super(message, null, false, false);
        this.status = status;
        this.code = code;
    }

    /// The error response that caused `failure`; empty if the registry did not respond.
    public static Optional<RegistryError> of(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof RegistryError error) return Optional.of(error);
        }
        return Optional.empty();
    }

    /// Whether `failure` was caused by a response with this HTTP status.
    public static boolean hasStatus(Throwable failure, int status) {
        return of(failure).filter(error -> error.status == status).isPresent();
    }

    /// Whether `failure` says nothing about the request, because a registry exists and has not responded properly.
    public static boolean isOutage(RuntimeException failure) {
        boolean isDisabled = failure instanceof Failure known && RegistryConnection.isUnsupported(known);
        return !isDisabled && of(failure).map(RegistryError::status).orElse(503) >= 500;
    }

    static Failure failure(RegistryResponse response) {
        RegistryError error = parse(response);
        return new Failure(String.valueOf(error.getMessage()), error);
    }

    /// The failure for a request that the registry's responses do not settle. Unlike an outage, repeating it does not
    /// help.
    static Failure conflict(String message) {
        return new Failure(message, new RegistryError(409, 409, message));
    }

    private static RegistryError parse(RegistryResponse response) {
        int status = response.status();
        try {
            JsonObject body = JsonObject.parse(response.body());
            int code = body.number("error_code", 0, Integer.MAX_VALUE)
                    .map(Long::intValue)
                    .orElse(status);
            return new RegistryError(status, code, body.text("message"));
        } catch (Failure notFromARegistry) {
            return new RegistryError(status, status, "the server responded with HTTP status " + status);
        }
    }

    @Override
    public int status() {
        return status;
    }

    /// The registry's `error_code`, such as 40401.
    public int code() {
        return code;
    }
}
