package io.chronik.admin.schema;

import io.chronik.schemas.protocol.RegistryRequest;
import io.chronik.schemas.protocol.RegistryResponse;

/// Carries requests to a schema registry.
@FunctionalInterface
public interface RegistryTransport {
    /// Returns the registry's response, which may be an error.
    ///
    /// @throws io.chronik.protocol.Failure if no registry responds
    RegistryResponse send(RegistryRequest request);
}
