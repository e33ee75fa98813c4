package io.chronik.server.extension;

import io.chronik.server.authorization.Caller;
import io.chronik.server.authorization.ClientPermissions;
import io.chronik.server.net.ClientConnection;

/// The client that sent the request of an extension.
public record Sender(Caller caller, ClientPermissions permissions, ClientConnection connection) {}
