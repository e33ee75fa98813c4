package io.chronik.http.auth;

import java.net.InetAddress;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/// Decides who may read the monitoring routes, which reveal the names of topics and groups. Thread-safe.
@FunctionalInterface
public interface MonitoringAuthorizer {
    /// `path` is for the audit log.
    boolean authorize(String path, KafkaPrincipal principal, InetAddress from);
}
