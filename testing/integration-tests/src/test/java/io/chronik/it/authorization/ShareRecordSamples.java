package io.chronik.it.authorization;

import io.chronik.it.wire.RawShareConsumer;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;

/// ShareFetch and ShareAcknowledge. Each request belongs to a session of its own, and none asks for records.
final class ShareRecordSamples {
    private static final int CLOSE = -1;

    private ShareRecordSamples() {}

    static Stream<Sample> all() {
        return Stream.of(
                Sample.of(
                        ApiKeys.SHARE_FETCH,
                        (world, _) -> consumer(world).fetch(0).setMaxRecords(0)),
                Sample.of(
                        ApiKeys.SHARE_FETCH,
                        "with acknowledgements",
                        (world, _) -> inSession(world).fetchAndAccept(CLOSE)),
                Sample.of(
                        ApiKeys.SHARE_ACKNOWLEDGE,
                        (world, _) -> inSession(world).accept(CLOSE)));
    }

    private static RawShareConsumer consumer(Fixtures world) {
        List<Uuid> topics = Fixtures.TOPICS.stream().map(world::id).toList();
        return new RawShareConsumer("hidden-workers", Uuid.randomUuid().toString(), topics);
    }

    private static RawShareConsumer inSession(Fixtures world) {
        RawShareConsumer consumer = consumer(world);
        var open = consumer.fetch(0).setMaxRecords(0);
        var _ = world.administrator().call(ApiKeys.SHARE_FETCH, 1, open, ShareFetchResponseData.class);
        return consumer;
    }
}
