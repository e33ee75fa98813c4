package io.chronik.cli.topic;

import io.chronik.admin.link.LinkClient;
import io.chronik.admin.link.MirrorOf;
import io.chronik.commands.client.ConnectionOptions;
import io.chronik.commands.output.Output;
import java.util.Map;
import java.util.concurrent.Callable;

/// Finds out which topics are mirrors of a cluster link.
final class MirrorLookup {
    private MirrorLookup() {}

    static Map<String, MirrorOf> mirrors(ConnectionOptions connection, Output output) {
        Callable<Map<String, MirrorOf>> request = () -> {
            try (LinkClient links = new LinkClient(connection.clientProperties())) {
                return MirrorOf.topics(links::list);
            }
        };
        return BoundedLookup.of(
                        request, connection, output, "cannot tell which topics are mirrors; see `chronik link list`")
                .orElse(Map.of());
    }
}
