package io.chronik.bench.load;

import java.io.IOException;
import java.util.List;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.requests.MetadataRequest;

/// Sends one Metadata request on a new connection, as every client does first.
public final class MetadataPing {
    private static final short VERSION = 12;

    private MetadataPing() {}

    /// Returns when `bootstrap` (HOST:PORT) has answered; throws when it does not within a second.
    public static void ask(String bootstrap) throws IOException {
        var data = new MetadataRequestData().setTopics(List.of()).setAllowAutoTopicCreation(false);
        var _ = SingleRequest.send(bootstrap, new MetadataRequest(data, VERSION));
    }
}
