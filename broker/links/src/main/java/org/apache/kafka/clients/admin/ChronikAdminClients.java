package org.apache.kafka.clients.admin;

import org.apache.kafka.clients.KafkaClient;
import org.apache.kafka.clients.admin.internals.AdminMetadataManager;
import org.apache.kafka.common.utils.Time;

/// Creates an admin client on a given network client. It is in Kafka's package because that factory method is
/// package-private.
public final class ChronikAdminClients {
    private ChronikAdminClients() {}

    /// The result owns `client`, which must update `metadata`.
    public static Admin create(AdminClientConfig config, AdminMetadataManager metadata, KafkaClient client) {
        return KafkaAdminClient.createInternal(config, metadata, client, Time.SYSTEM);
    }
}
