package io.chronik.security.authorization;

import io.chronik.groups.api.GroupAuthorization;
import io.chronik.groups.api.OffsetAuthorization;
import io.chronik.groups.share.ShareAuthorization;
import io.chronik.groups.streams.StreamsAuthorization;
import io.chronik.security.api.SecurityAuthorization;
import io.chronik.server.authorization.ApiAuthorization;
import io.chronik.server.authorization.AuthorizationTable;
import io.chronik.server.authorization.core.CoreAuthorization;
import io.chronik.server.authorization.core.ShareFetchAuthorization;
import io.chronik.server.authorization.core.ShareStateAuthorization;
import io.chronik.transactions.api.TransactionAuthorization;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;

/// The authorization table of a node with all built-in features.
final class AllApis {
    private AllApis() {}

    static AuthorizationTable table() {
        AuthorizationTable table = new AuthorizationTable();
        Stream.of(
                        CoreAuthorization.all(),
                        GroupAuthorization.all(),
                        StreamsAuthorization.all(),
                        OffsetAuthorization.all(),
                        ShareAuthorization.all(),
                        ShareStateAuthorization.all(),
                        Stream.of(ShareFetchAuthorization.fetch(), ShareFetchAuthorization.acknowledge()),
                        TransactionAuthorization.all(),
                        SecurityAuthorization.all())
                .flatMap(entries -> entries)
                .forEach(table::add);
        // The telemetry module's, whose own tests need this module.
        table.add(ApiAuthorization.of(ApiKeys.GET_TELEMETRY_SUBSCRIPTIONS));
        table.add(ApiAuthorization.of(ApiKeys.PUSH_TELEMETRY));
        return table;
    }
}
