package io.chronik.security.authorization;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.api.authorization.AdminChange;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.PartitionImage;
import io.chronik.net.RecordedConnection;
import io.chronik.net.RecordedRequest;
import io.chronik.server.authorization.ApiAuthorization;
import io.chronik.server.authorization.AuthorizationTable;
import io.chronik.server.authorization.ChangeReader;
import io.chronik.server.authorization.TopicLookup;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.AlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.AlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.message.AlterConfigsResponseData;
import org.apache.kafka.common.message.AlterConfigsResponseData.AlterConfigsResourceResponse;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.junit.jupiter.api.Test;

class AdminChangesTest {
    private static final AuthorizationTable TABLE = AllApis.table();

    @Test
    void everyAuditedApiHasAReaderThatUnderstandsIt() {
        List<ApiKeys> audited = TABLE.entries().stream()
                .filter(entry -> entry.changes() != null)
                .map(ApiAuthorization::api)
                .toList();

        assertThat(audited).hasSize(26);
        for (ApiKeys api : audited)
            assertThat(reader(api)
                            .read(api.messageType.newRequest(), api.messageType.newResponse(), ClusterImage.EMPTY))
                    .as(api.name)
                    .hasSizeLessThan(2);
    }

    @Test
    void aDeletionByIdThatTimesOutIsLoggedWithTheTopicsName() {
        // Given
        Uuid id = new Uuid(1, 1);
        ClusterImage before = ClusterImage.EMPTY.apply(new Command.CreateTopic(
                "payroll", id, List.of(PartitionImage.fresh(List.of(1), List.of(1))), new TreeMap<>()));
        AbstractRequest request = RecordedRequest.received(
                ApiKeys.DELETE_TOPICS,
                6,
                new DeleteTopicsRequestData()
                        .setTopics(List.of(new DeleteTopicState().setName(null).setTopicId(id))));
        ApiMessage response =
                request.getErrorResponse(new TimeoutException("slow")).data();
        // When
        List<AdminChange> changes = reader(ApiKeys.DELETE_TOPICS).read(request.data(), response, before);
        // Then
        assertThat(changes).singleElement().satisfies(change -> {
            assertThat(change.error()).isEqualTo(Errors.REQUEST_TIMED_OUT);
            assertThat(text(change)).isEqualTo("topic deleted topic=payroll topicId=" + id);
        });
    }

    @Test
    void secretAndUnknownConfigsAreLoggedWithoutTheirValues() {
        // Given
        byte broker = ConfigResource.Type.BROKER.id();
        AlterConfigsResource resource =
                new AlterConfigsResource().setResourceType(broker).setResourceName("1");
        for (String name :
                List.of("log.retention.ms", "ssl.key.password", "listener.name.a.plain.sasl.jaas.config", "x"))
            resource.configs().add(new AlterableConfig().setName(name).setValue("1234"));
        AlterConfigsRequestData request = new AlterConfigsRequestData();
        request.resources().add(resource);
        AlterConfigsResponseData response = new AlterConfigsResponseData()
                .setResponses(List.of(new AlterConfigsResourceResponse()
                        .setResourceType(broker)
                        .setResourceName("1")));
        // When
        List<AdminChange> changes = reader(ApiKeys.ALTER_CONFIGS).read(request, response, ClusterImage.EMPTY);
        // Then
        String changed = "config changed on=BROKER name=1 config=";
        assertThat(changes)
                .extracting(AdminChangesTest::text)
                .containsExactly(
                        "configs replaced on=BROKER name=1",
                        changed + "log.retention.ms operation=SET value=1234",
                        changed + "ssl.key.password operation=SET value=[hidden]",
                        changed + "listener.name.a.plain.sasl.jaas.config operation=SET value=[hidden]",
                        changed + "x operation=SET value=[hidden]");
    }

    @Test
    void aConsumersCommitIsNoAdministrativeChange() {
        OffsetCommitRequestData commit = new OffsetCommitRequestData().setGroupId("billing");

        assertThat(reader(ApiKeys.OFFSET_COMMIT)
                        .canChange(
                                new RecordedRequest(
                                        RecordedRequest.received(ApiKeys.OFFSET_COMMIT, 9, commit),
                                        new RecordedConnection()),
                                new TopicLookup(() -> ClusterImage.EMPTY, true)))
                .isFalse();
    }

    private static ChangeReader reader(ApiKeys api) {
        return Objects.requireNonNull(TABLE.get(api).changes());
    }

    private static String text(AdminChange change) {
        return change.details().stream()
                .map(detail -> detail.key() + "=" + detail.value())
                .collect(Collectors.joining(" ", change.what() + " ", ""));
    }
}
