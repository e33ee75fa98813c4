package io.chronik.admin.redrive;

import java.util.List;

/// @param outcomes one for each of the request's letters, up to the one that reached its limit
public record RedriveResponse(List<Outcome> outcomes) {
    /// What has become of a dead letter, or would in a dry run.
    public enum Outcome {
        RETURNED,
        RETURNED_BEFORE,
        DUPLICATE
    }
}
