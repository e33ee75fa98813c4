package io.chronik.http.auth;

/// Decides who may read the monitoring routes, which reveal the names of topics and groups. Thread-safe; may block.
@FunctionalInterface
public interface MonitoringAuthorizer {
    MonitoringAuthorizer ALLOW_ALL = (_, _) -> Decision.ALLOWED;

    enum Decision {
        ALLOWED,
        /// The client is asked for a user name and a password.
        UNAUTHENTICATED,
        DENIED,
        /// A password was sent over a connection on which others could have read it.
        INSECURE_CONNECTION
    }

    /// `path` is for the audit log.
    Decision authorize(String path, HttpCredentials credentials);
}
