package io.chronik.host.isolation;

import org.apache.kafka.common.errors.ApiException;

/// A request to an optional feature has failed through no fault of the client, and the log has the details. The
/// message names the cause, so it is only for authenticated clients.
public final class FeatureFailure extends ApiException {
    private static final long serialVersionUID = 1;

    private final boolean isDisabled;

    FeatureFailure(String message, boolean isDisabled) {
        super(message);
        this.isDisabled = isDisabled;
    }

    /// Whether all requests to the feature fail, and not only this one.
    public boolean isDisabled() {
        return isDisabled;
    }
}
