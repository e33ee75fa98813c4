package io.chronik.it.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/// Stages the events that happen to a row's clients and groups, and leave its log alone.
final class ClientEvents {
    /// Each client needs a few times the quota's window at this rate.
    private static final int BYTES_PER_SECOND = 80;

    /// A quota counts for each node, and a producer sends fewer bytes than its consumers fetch.
    private static final int PRODUCED_BYTES_PER_SECOND = 40;

    private static final int MAX_FURTHER_WRITES = 3;

    private ClientEvents() {}

    static Steps groupReset(Row row) {
        return () -> {
            row.groups().forEach(ConsumerGroup::resetToStart);
            row.queue().resetToStart();
        };
    }

    static Steps groupDeletion(Row row) {
        return () -> {
            row.groups().forEach(ConsumerGroup::delete);
            row.queue().delete();
            row.reminders().delete();
        };
    }

    /// The outage loses the last commits, acknowledgements and schemas. Exactly those records must come again.
    static Steps lostState(Row row) {
        AtomicLong firstLost = new AtomicLong();
        Runnable leadUp = () -> {
            firstLost.set(row.writer().nextSerial());
            row.writeAndFollow();
        };
        return Steps.of(() -> {}, leadUp, () -> {
            row.groups().forEach(group -> group.forgetFrom(firstLost.get()));
            row.queue().forgetFrom(firstLost.get());
            row.reminders().forgetFrom(firstLost.get());
            row.schemas().awaitLoss();
        });
    }

    /// The quotas stay until the followers have been compared.
    static Steps throttling(Row row) {
        List<String> clientIds =
                List.of(row.name(), row.group("epoch").name(), row.queue().name());
        return new Steps() {
            @Override
            public void happen() {
                for (String id : clientIds)
                    row.site()
                            .chronik("security quota set --client-id %s producer_byte_rate=%d consumer_byte_rate=%d"
                                    .formatted(id, PRODUCED_BYTES_PER_SECOND, BYTES_PER_SECOND));
            }

            @Override
            public void finish() {
                // How many records reach a quota depends on their sizes and on the time between the requests.
                for (int i = 0;
                        i < MAX_FURTHER_WRITES && !row.throttling().clientIds().containsAll(clientIds);
                        i++) {
                    row.writer().write(row.site().cluster(), Writer.MANY);
                    row.compare(Effect.KEEPS);
                }
                for (String id : clientIds) row.site().chronik("security quota remove --client-id " + id);
                assertThat(row.throttling().clientIds())
                        .as("the throttled clients")
                        .containsAll(clientIds);
            }
        };
    }
}
