package io.chronik.it.history;

import static org.apache.kafka.common.acl.AclPermissionType.ALLOW;
import static org.apache.kafka.common.acl.AclPermissionType.DENY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.it.node.Clients;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/// Stages the events that happen to a row's clients and groups, and leave its log alone.
final class ClientEvents {
    /// Each client needs a few times the quota's window at this rate.
    private static final int BYTES_PER_SECOND = 80;

    /// A quota counts for each node, and a producer sends fewer bytes than its consumers fetch.
    private static final int PRODUCED_BYTES_PER_SECOND = 40;

    private static final int MAX_FURTHER_WRITES = 3;

    private static final String ANYONE = "User:*";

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

    /// For a time, no client may read the topic, and neither may the link.
    static Steps denial(Row row) {
        return () -> {
            var topic = new ResourcePattern(ResourceType.TOPIC, row.topic(), PatternType.LITERAL);
            List<AclBinding> acls = List.of(
                    new AclBinding(topic, new AccessControlEntry(ANYONE, "*", AclOperation.ALL, ALLOW)),
                    new AclBinding(topic, new AccessControlEntry(ANYONE, "*", AclOperation.READ, DENY)));
            Site site = row.site();
            Site.await("the ACLs")
                    .untilAsserted(
                            () -> Clients.get(site.admin().createAcls(acls).all()));
            try (var consumer = Entry.consumer(site.cluster())) {
                consumer.assign(row.partitions());
                Site.await("the denial")
                        .untilAsserted(() -> assertThatThrownBy(() -> consumer.poll(Duration.ofMillis(200)))
                                .isInstanceOf(TopicAuthorizationException.class));
            }
            row.writer().write(site.cluster(), Writer.FEW);
            List<AclBindingFilter> filters =
                    acls.stream().map(AclBinding::toFilter).toList();
            Site.await("the end of the ACLs")
                    .untilAsserted(
                            () -> Clients.get(site.admin().deleteAcls(filters).all()));
        };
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
