package io.chronik.telemetry.inventory;

import io.chronik.net.ClientConnection;
import io.chronik.net.ClientRequest;
import org.jspecify.annotations.Nullable;

/// What the connections of one client have in common.
public record ClientKey(String clientId, String software, String version, String user, String address) {
    private static final int MAX_CHARS = 255;

    static ClientKey of(ClientRequest request) {
        ClientConnection connection = request.connection();
        return new ClientKey(
                shortened(request.header().clientId()),
                connection.softwareName(),
                connection.softwareVersion(),
                shortened(connection.principal().toString()),
                connection.peer().getHostAddress());
    }

    /// The text with at most 255 characters, without half of a surrogate pair at the end.
    public static String shortened(@Nullable String text) {
        if (text == null) return "";
        if (text.length() <= MAX_CHARS) return text;
        return text.substring(0, Character.isHighSurrogate(text.charAt(MAX_CHARS - 1)) ? MAX_CHARS - 1 : MAX_CHARS);
    }

    /// The parts that the client cannot choose freely.
    String origin() {
        return String.join(" ", address, user);
    }

    long chars() {
        return (long) clientId.length() + software.length() + version.length() + user.length() + address.length();
    }
}
