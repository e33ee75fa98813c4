package io.chronik.server.http;

/// Who may see the pages that tell of a cluster's topics and groups. Any thread; may block.
@FunctionalInterface
public interface MonitoringAuthorizer {
    MonitoringAuthorizer EVERYBODY = (_, _) -> Answer.SHOWN;

    enum Answer {
        SHOWN,
        /// Somebody else may: the visitor is asked for a name and a password.
        LOGIN,
        REFUSED,
        /// A password came over a way on which others may have read it.
        NOT_PRIVATE
    }

    Answer of(String path, HttpCredentials visitor);
}
