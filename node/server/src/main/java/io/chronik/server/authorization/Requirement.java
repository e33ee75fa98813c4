package io.chronik.server.authorization;

import io.chronik.api.authorization.Permission;

/// Documents a permission that an API requires, and what happens if it is denied.
public record Requirement(Permission permission, WhenDenied whenDenied) {
    public enum WhenDenied {
        /// The whole request fails.
        REJECT_REQUEST,
        /// The part of the request that names the resource fails, and the rest is served.
        REJECT_PART,
        /// The request succeeds without the side effect that needs the permission, and its response says so.
        REPORT,
        /// The resource is omitted from the response, as if it did not exist.
        OMIT
    }
}
