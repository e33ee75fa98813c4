package io.chronik.api.extension;

import io.chronik.api.authorization.Caller;
import io.chronik.api.authorization.ClientPermissions;
import io.chronik.net.ClientConnection;

/// The client that sent the request of an extension.
public record Sender(Caller caller, ClientPermissions permissions, ClientConnection connection) {}
