package io.chronik.security;

import io.chronik.host.config.HostPort;
import io.chronik.metadata.ImageDelta;
import io.chronik.metadata.source.ImageListener;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Warns once if authorization is enabled while the internal listener accepts connections without a node
/// certificate. ACLs apply only to client listeners, and every connection to the internal listener is trusted as a
/// node.
final class InternalListenerWarning implements ImageListener {
    private static final Logger LOG = LoggerFactory.getLogger(InternalListenerWarning.class);

    private final HostPort address;
    private final BooleanSupplier authorizationEnabled;
    private final BooleanSupplier requiresNodeCertificate;
    private boolean warned;

    /// `requiresNodeCertificate` tells whether the internal listener rejects connections without one.
    InternalListenerWarning(
            HostPort address, BooleanSupplier authorizationEnabled, BooleanSupplier requiresNodeCertificate) {
        this.address = address;
        this.authorizationEnabled = authorizationEnabled;
        this.requiresNodeCertificate = requiresNodeCertificate;
    }

    @Override
    public void onImage(ImageDelta delta) {
        if (warned || !authorizationEnabled.getAsBoolean() || requiresNodeCertificate.getAsBoolean()) return;
        warned = true;
        LOG.atWarn()
                .addKeyValue("address", address)
                .log("ACLs do not apply on the internal listener, and it does not authenticate nodes; restrict"
                        + " access to its port, or enable mutual TLS with `chronik security init`");
    }
}
