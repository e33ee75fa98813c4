package io.chronik.server.authorization;

/// A right that an API needs, and what happens without it.
public record Requirement(Permission permission, WhenDenied whenDenied) {
    public enum WhenDenied {
        /// The whole request is refused.
        REJECT_REQUEST,
        /// The part of the request that names the resource is refused, the rest is answered.
        REJECT_PART,
        /// The resource is not in the answer, as if it was not there.
        OMIT
    }
}
