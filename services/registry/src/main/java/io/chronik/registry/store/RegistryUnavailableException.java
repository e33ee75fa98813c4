package io.chronik.registry.store;

import io.chronik.schemas.protocol.RegistryResponse;

/// The registry cannot serve a request at the moment. The request can be retried.
public final class RegistryUnavailableException extends RuntimeException {
    // The error codes of the REST API.
    public static final int STORE_FAILED = 50001;
    public static final int TIMED_OUT = 50002;
    public static final int FORWARDING_FAILED = 50003;
    public static final int NO_LEADER = 50004;

    private static final long serialVersionUID = 1;

    private final int errorCode;

    public RegistryUnavailableException(int errorCode, String reason) {
        super(reason, null, false, false);
        this.errorCode = errorCode;
    }

    public static RegistryUnavailableException noLeader(String reason) {
        return new RegistryUnavailableException(NO_LEADER, reason);
    }

    public static RegistryUnavailableException stopping() {
        return noLeader("this node is shutting down");
    }

    public int errorCode() {
        return errorCode;
    }

    public RegistryResponse toResponse() {
        return RegistryResponse.error(errorCode, "The schema registry is unavailable: " + getMessage());
    }
}
