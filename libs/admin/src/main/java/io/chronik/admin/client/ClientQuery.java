package io.chronik.admin.client;

import io.chronik.base.Tags;
import io.chronik.protocol.extension.Extension;
import java.util.Optional;

/// Asks for the clients that are connected, or were in the last 15 minutes.
///
/// @param filter only clients whose id, library, version, user or address contains this text, ignoring case
/// @param topic only clients that use this topic
/// @param clientId only clients with exactly this id. Only then does the response have the metrics that they pushed.
public record ClientQuery(Optional<String> filter, Optional<String> topic, Optional<String> clientId) {
    public static final ClientQuery ALL = new ClientQuery(Optional.empty(), Optional.empty(), Optional.empty());

    public static Extension<ClientQuery, ClientListing> extension() {
        return new Extension<>(Tags.CLIENT_LIST, "the list of clients", ClientQuery.class, ClientListing.class);
    }

    public static ClientQuery byId(String clientId) {
        return new ClientQuery(Optional.empty(), Optional.empty(), Optional.of(clientId));
    }
}
