package io.chronik.security.authorization;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.chronik.host.config.NodeSettings;
import io.chronik.host.lane.VirtualTime;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.partitions.api.Apis;
import io.chronik.server.authorization.ApiAuthorization;
import io.chronik.server.authorization.TopicLookup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Test;

class AuthorizationTableTest {
    private static final String REWRITE = "golden.rewrite";

    /// APIs that Kafka's brokers serve and Chronik does not.
    private static final Set<ApiKeys> NOT_SERVED =
            EnumSet.of(ApiKeys.ALTER_REPLICA_LOG_DIRS, ApiKeys.UNREGISTER_CONTROLLER);

    @Test
    void everyBrokerApiHasAnEntryOrIsNotServed() {
        Set<ApiKeys> served = EnumSet.copyOf(ApiKeys.brokerApis());
        served.removeAll(NOT_SERVED);

        assertThat(AllApis.table().entries()).extracting(ApiAuthorization::api).containsExactlyElementsOf(served);
    }

    @Test
    void aFeatureCannotReplaceTheAuthorizationOfAnotherApi() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> AllApis.table().add(ApiAuthorization.of(ApiKeys.PRODUCE)))
                .withMessage("the authorization of PRODUCE is defined twice");
    }

    @Test
    void anApiWithoutAnEntryCannotBeServedToClients() {
        RequestAuthorizer authorizer = new RequestAuthorizer(
                new NodeSettings(new KafkaConfigCatalog(), Map.of()),
                AllApis.table(),
                new TopicLookup(() -> ClusterImage.EMPTY, true),
                new VirtualTime().lane());
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new Apis.Builder(authorizer).add(ApiKeys.ALTER_REPLICA_LOG_DIRS, _ -> {}))
                .withMessage("no authorization is defined for ALTER_REPLICA_LOG_DIRS");
    }

    @Test
    void theReferencePageShowsTheEnforcedTable() throws IOException {
        // Given
        Path page = repository().resolve("docs/reference/permissions.md");
        String expected = PermissionsPage.render();
        if (Boolean.getBoolean(REWRITE)) Files.writeString(page, expected);
        // Then
        assertThat(Files.readString(page))
                .withFailMessage("docs/reference/permissions.md is stale; run this test with -D" + REWRITE + "=true")
                .isEqualTo(expected);
    }

    /// Tests run in the module's directory or in the repository's.
    private static Path repository() {
        Path here = Path.of("").toAbsolutePath();
        return Files.isDirectory(here.resolve("conf"))
                ? here
                : here.resolve("../..").normalize();
    }
}
