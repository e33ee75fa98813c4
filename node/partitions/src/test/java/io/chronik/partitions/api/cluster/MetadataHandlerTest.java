package io.chronik.partitions.api.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.PartitionImage;
import io.chronik.net.RecordedRequest;
import io.chronik.quorum.controller.InMemoryMetadata;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.MetadataResponse;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MetadataHandlerTest {
    private static final Uuid ORDERS = new Uuid(1, 1);
    private static final Uuid UNKNOWN = new Uuid(2, 2);

    private final InMemoryMetadata metadata = new InMemoryMetadata(ClusterImage.EMPTY.apply(new Command.CreateTopic(
            "orders", ORDERS, List.of(PartitionImage.fresh(List.of(1), List.of(1))), new TreeMap<>())));
    private final MetadataHandler handler =
            new MetadataHandler(metadata, (_, _) -> Optional.empty(), new AutoTopicCreator(metadata, false));

    private static MetadataRequestTopic topic(@Nullable String name, Uuid id) {
        return new MetadataRequestTopic().setName(name).setTopicId(id);
    }

    private List<MetadataResponseTopic> ask(int version, MetadataRequestTopic... topics) {
        MetadataRequestData request = new MetadataRequestData().setTopics(List.of(topics));
        MetadataResponse response =
                (MetadataResponse) RecordedRequest.ask(handler, ApiKeys.METADATA, (short) version, request);
        return List.copyOf(response.data().topics());
    }

    /// The Java client leaves the name empty, others null.
    @ParameterizedTest
    @ValueSource(ints = {12, 13})
    void whoAsksByIdLearnsTheName(int version) {
        for (String name : new @Nullable String[] {"", null, "another"}) {
            assertThat(ask(version, topic(name, ORDERS))).singleElement().satisfies(topic -> {
                assertThat(topic.errorCode()).isEqualTo(Errors.NONE.code());
                assertThat(topic.name()).isEqualTo("orders");
                assertThat(topic.topicId()).isEqualTo(ORDERS);
                assertThat(topic.partitions()).hasSize(1);
            });
        }
    }

    @Test
    void anIdThatNobodyHasIsSentBackWithoutAName() {
        assertThat(ask(12, topic("", UNKNOWN))).singleElement().satisfies(topic -> {
            assertThat(topic.errorCode()).isEqualTo(Errors.UNKNOWN_TOPIC_ID.code());
            assertThat(topic.name()).isNull();
            assertThat(topic.topicId()).isEqualTo(UNKNOWN);
        });
    }

    @Test
    void eachTopicIsDescribedOnce() {
        assertThat(ask(12, topic("orders", Uuid.ZERO_UUID), topic("orders", Uuid.ZERO_UUID)))
                .hasSize(1);
        assertThat(ask(12, topic("", ORDERS), topic(null, ORDERS))).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 11})
    void idsAndNullNamesAreRefusedBeforeTheyHaveAMeaning(int version) {
        assertThatThrownBy(() -> ask(version, topic(null, Uuid.ZERO_UUID))).isInstanceOf(InvalidRequestException.class);
        assertThatThrownBy(() -> ask(version, topic("orders", ORDERS))).isInstanceOf(InvalidRequestException.class);
    }
}
