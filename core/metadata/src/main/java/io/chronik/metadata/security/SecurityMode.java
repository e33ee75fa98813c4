package io.chronik.metadata.security;

import java.util.Map;

/// The values of the cluster-wide setting `chronik.security`.
public final class SecurityMode {
    public static final String NAME = "chronik.security";

    public static final String OFF = "off";
    /// TLS is enabled, and plaintext clients can still connect.
    public static final String OPTIONAL = "optional";
    /// Plaintext connections are rejected.
    public static final String REQUIRED = "required";

    private SecurityMode() {}

    /// `settings` are the cluster-wide defaults.
    public static String of(Map<String, String> settings) {
        return settings.getOrDefault(NAME, OFF);
    }
}
