package io.chronik.registry.validation;

import static io.chronik.schemas.SchemaType.AVRO;
import static io.chronik.schemas.SchemaType.JSON;
import static io.chronik.schemas.SchemaType.PROTOBUF;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.log.batch.AppendResult.RecordError;
import io.chronik.log.batch.AppendResult.Rejected;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.ImageDelta;
import io.chronik.metadata.config.SchemaValidationConfig;
import io.chronik.schemas.protocol.RegistryRequest;
import io.chronik.schemas.wire.WireFormat;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class SchemaValidationTest {
    private static final ConfigResource ORDERS = new ConfigResource(ConfigResource.Type.TOPIC, "orders");
    private static final String VALUES = "chronik.value.schema.validation";
    private static final String ORDER = """
            {"type":"record","name":"shop.Order","fields":[{"name":"item","type":"string"}]}""";
    private static final byte[] PAYLOAD = {2, 'a'};
    private static final byte[] TRUNCATED = {4, 'a'};
    private static final byte[] PLAIN = {'{', '}'};

    private final LaggingRegistry registry = new LaggingRegistry();
    private final SchemaValidation validation = new SchemaValidation(() -> registry);
    private final int id = registry.register("orders-value", AVRO, ORDER);
    private ClusterImage image = ClusterImage.EMPTY;

    @AfterEach
    void close() {
        validation.close();
    }

    @ParameterizedTest
    @EnumSource(CompressionType.class)
    void eachInvalidRecordIsNamedWithItsReason(CompressionType compression) {
        // Given
        configure(Map.of(VALUES, "payload"));
        int foreign = registry.register("other-value", AVRO, "\"string\"");

        // When
        Rejected rejected = check(batch(
                        compression,
                        value(id, PAYLOAD),
                        new SimpleRecord(PLAIN),
                        value(99, PAYLOAD),
                        value(foreign, PAYLOAD),
                        value(id, TRUNCATED),
                        new SimpleRecord(PLAIN, null)))
                .orElseThrow();

        // Then
        assertThat(rejected.error()).isEqualTo(Errors.INVALID_RECORD);
        assertThat(rejected.message()).startsWith("Record 1 of the batch, and 3 more, failed schema validation.");
        assertThat(rejected.recordErrors()).map(RecordError::batchIndex).containsExactly(1, 2, 3, 4);
        assertThat(rejected.recordErrors())
                .map(RecordError::message)
                .satisfiesExactly(
                        message -> assertThat(message).contains("The value has no schema id"),
                        message -> assertThat(message).contains("(id 99) is not in this cluster's schema registry"),
                        message -> assertThat(message).contains("not registered under the subject orders-value"),
                        message -> assertThat(message).contains("does not match its schema", "item"));
    }

    @Test
    void anIdThatThisNodeHasNotSeenYetPassesAndThenNeedsNoWorker() {
        configure(Map.of("confluent.value.schema.validation", "true"));

        assertThat(check(batch(value(id, TRUNCATED)))).isEmpty();

        registry.reachLeaderAfter(new CompletableFuture<>());
        assertThat(start(batch(value(id, TRUNCATED)))).isCompletedWithValue(Optional.empty());
        assertThat(check(batch(value(id, PAYLOAD), new SimpleRecord(PLAIN)))).isPresent();
    }

    @Test
    void keysAreValidatedAgainstTheirOwnSubjectAndNullKeysPass() {
        configure(Map.of("chronik.key.schema.validation", "payload"));
        int keyId = registry.register("orders-key", AVRO, "\"string\"");

        Optional<Rejected> rejected = check(batch(
                new SimpleRecord(PLAIN),
                new SimpleRecord(framed(keyId, PAYLOAD), PLAIN),
                new SimpleRecord(framed(id, PAYLOAD), PLAIN)));

        assertThat(rejected.orElseThrow().recordErrors()).singleElement().satisfies(error -> {
            assertThat(error.batchIndex()).isEqualTo(2);
            assertThat(error.message()).contains("subject orders-key");
        });
    }

    @Test
    void aHeaderTakesPrecedenceOverThePrefix() {
        configure(Map.of(VALUES, "id"));
        int foreign = registry.register("other-value", AVRO, "\"string\"");

        Optional<Rejected> rejected = check(batch(
                value(id, PAYLOAD),
                withHeader(guidHeader(id), PAYLOAD),
                withHeader(guidHeader(foreign), framed(id, PAYLOAD)),
                withHeader(new byte[] {1, 2}, framed(id, PAYLOAD))));

        assertThat(rejected.orElseThrow().recordErrors())
                .map(RecordError::batchIndex)
                .containsExactly(2, 3);
    }

    @ParameterizedTest
    @CsvSource({
        "chronik.value.subject.name.strategy, record, shop.Order",
        "chronik.value.subject.name.strategy, topic-record, orders-shop.Order",
        "chronik.schema.validation.context, .staging, :.staging:orders-value"
    })
    void theSettingsChooseTheSubject(String setting, String choice, String subject) {
        configure(Map.of(VALUES, "id", setting, choice));

        assertThat(check(batch(value(id, PAYLOAD)))).isPresent();
        assertThat(check(batch(value(registry.register(subject, AVRO, ORDER), PAYLOAD))))
                .isEmpty();
    }

    @Test
    void theMessageIndexesChooseTheProtobufTypeAndItsSubject() {
        configure(Map.of(VALUES, "payload", "chronik.value.subject.name.strategy", "record"));
        int file = registry.register(
                "shop.Refund",
                PROTOBUF,
                "syntax = \"proto3\"; package shop; message Sale {} message Refund { string reason = 1; }");
        byte[] reason = {10, 1, 'a'};

        Optional<Rejected> rejected = check(batch(
                new SimpleRecord(WireFormat.withPrefix(file, PROTOBUF, List.of(1), reason)),
                new SimpleRecord(WireFormat.withPrefix(file, PROTOBUF, List.of(0), reason)),
                new SimpleRecord(WireFormat.withPrefix(file, PROTOBUF, List.of(1), Arrays.copyOf(reason, 2)))));

        assertThat(rejected.orElseThrow().recordErrors())
                .map(RecordError::message)
                .satisfiesExactly(
                        message -> assertThat(message).contains("not registered under the subject shop.Sale"),
                        message -> assertThat(message).contains("does not match its schema"));
    }

    @Test
    void aJsonPayloadMustSatisfyItsSchema() {
        configure(Map.of("chronik.key.schema.validation", "payload"));
        int keyId = registry.register("orders-key", JSON, "{\"type\":\"integer\"}");

        Optional<Rejected> rejected = check(batch(
                new SimpleRecord(framed(keyId, new byte[] {'7'}), PLAIN),
                new SimpleRecord(framed(keyId, PLAIN), PLAIN)));

        assertThat(rejected.orElseThrow().recordErrors())
                .map(RecordError::batchIndex)
                .containsExactly(1);
    }

    @Test
    void aGuidThatSeveralContextsShareMeansTheSchemaInTheTopicsContext() {
        // Given
        configure(Map.of(VALUES, "payload", "chronik.schema.validation.context", ".staging"));
        registry.register("order", AVRO, ORDER.replace("string", "int"));
        registry.register(":.staging:order", AVRO, ORDER);
        String body = """
                {"schema":"{\\"type\\":\\"record\\",\\"name\\":\\"Sale\\",\
                \\"fields\\":[{\\"name\\":\\"order\\",\\"type\\":\\"shop.Order\\"}]}",\
                "references":[{"name":"shop.Order","subject":"order","version":1}]}""";
        for (String subject : List.of("sales-value", ":.staging:orders-value")) {
            registry.call(
                    RegistryRequest.of("POST", "subjects", subject, "versions").withBody(body));
        }
        byte[] header = guidHeader(registry.catchUp().join().lastId("."));

        // When
        Optional<Rejected> rejected = check(batch(withHeader(header, PAYLOAD), withHeader(header, TRUNCATED)));

        // Then
        assertThat(rejected.orElseThrow().recordErrors())
                .map(RecordError::batchIndex)
                .containsExactly(1);
    }

    @Test
    void aSubjectWithManyVersionsIsNotSearchedOnTheEventLoop() {
        // Given
        Map<String, String> settings = Map.of(VALUES, "id");
        configure(settings);
        BatchScan scan = new BatchScan(SchemaValidationConfig.of("orders", settings), registry.parsedSchemas());
        ByteBuffer batch = batch(value(id, PAYLOAD));
        assertThat(scan.passesQuickly(batch, registry.catchUp().join())).isTrue();

        // When
        for (int i = 0; i < FieldCheck.MAX_QUICK_VERSIONS; i++) {
            registry.register("orders-value", AVRO, ORDER.replace("\"fields\"", "\"doc\":\"" + i + "\",\"fields\""));
        }

        // Then
        assertThat(scan.passesQuickly(batch, registry.catchUp().join())).isFalse();
        assertThat(check(batch)).isEmpty();
    }

    @Test
    void aSubjectsAliasIsFollowed() {
        configure(Map.of("chronik.key.schema.validation", "id"));
        registry.call(RegistryRequest.of("PUT", "config", "orders-key").withBody("{\"alias\":\"orders-value\"}"));

        assertThat(check(batch(new SimpleRecord(framed(id, PAYLOAD), PLAIN)))).isEmpty();
    }

    @Test
    void anUnavailableRegistryMakesTheProducerRetry() {
        configure(Map.of(VALUES, "id"));
        registry.reachLeaderAfter(CompletableFuture.failedFuture(new IllegalStateException("no leader")));

        Rejected rejected = check(batch(value(id, PAYLOAD))).orElseThrow();

        assertThat(rejected.error().exception()).isInstanceOf(RetriableException.class);
    }

    @Test
    void aTopicThatOnlyLogsAcceptsEverythingEvenIfTheRegistryNeverResponds() {
        configure(Map.of(VALUES, "payload", "chronik.schema.validation.action", "log"));
        registry.reachLeaderAfter(new CompletableFuture<>());

        assertThat(check(batch(new SimpleRecord(PLAIN)))).isEmpty();
        assertThat(check(batch(value(99, PAYLOAD)))).isEmpty();
    }

    @Test
    void aChangedSettingAppliesBeforeTheListenerHasSeenIt() {
        validation.onImage(ImageDelta.whole(image, image));
        assertThat(validation.forTopic(image, "orders")).isNull();

        configure(Map.of(VALUES, "id"));
        assertThat(check(batch(value(id, TRUNCATED)))).isEmpty();
        configure(Map.of(VALUES, "payload"));
        assertThat(check(batch(value(id, TRUNCATED)))).isPresent();
        assertThat(validation.forTopic(image, "other")).isNull();
        configure(Map.of(VALUES, "off"));
        assertThat(validation.forTopic(image, "orders")).isNull();
    }

    @Test
    void aHugeCompressedValuePassesTheIdCheckButIsNotDecoded() {
        ByteBuffer batch = batch(CompressionType.ZSTD, value(id, new byte[BatchScan.MAX_FIELD_BYTES]));

        configure(Map.of(VALUES, "id"));
        assertThat(check(batch)).isEmpty();
        configure(Map.of(VALUES, "payload"));
        assertThat(check(batch).orElseThrow().message()).contains("larger than 16777216 bytes");
    }

    @ParameterizedTest
    @EnumSource(names = {"NONE", "LZ4"})
    void aValueOfSeveralMegabytesIsDecodedCompletely(CompressionType compression) {
        configure(Map.of(VALUES, "payload"));
        byte[] length = {(byte) 0x80, (byte) 0x80, (byte) 0x80, 3};
        byte[] payload = Arrays.copyOf(length, length.length + (3 << 20));

        assertThat(check(batch(compression, value(id, payload)))).isEmpty();
        payload[payload.length - 1] = (byte) 0xff;
        assertThat(check(batch(compression, value(id, payload))).orElseThrow().message())
                .contains("UTF-8");
    }

    @Test
    void onlyTheFirstHundredRecordsAreReported() {
        configure(Map.of(VALUES, "id"));
        SimpleRecord[] records =
                Stream.generate(() -> new SimpleRecord(PLAIN)).limit(1_000).toArray(SimpleRecord[]::new);

        Rejected rejected = check(batch(records)).orElseThrow();

        assertThat(rejected.recordErrors()).hasSize(100);
        assertThat(rejected.message()).contains("and 999 more");
    }

    @Test
    void aCorruptOrIncompleteBatchIsLeftToTheLog() {
        configure(Map.of(VALUES, "payload"));
        ByteBuffer batch = batch(value(id, PAYLOAD));

        assertThat(check(batch.duplicate().limit(batch.limit() - 1))).isEmpty();
        assertThat(check(batch.put(batch.limit() - 3, (byte) 100))).isEmpty();
    }

    private void configure(Map<String, String> settings) {
        image = image.apply(new Command.SetConfig(ORDERS, new TreeMap<>(settings), List.of()));
    }

    private Optional<Rejected> check(ByteBuffer batch) {
        return start(batch).join();
    }

    private CompletableFuture<Optional<Rejected>> start(ByteBuffer batch) {
        return requireNonNull(validation.forTopic(image, "orders")).check(batch, 1);
    }

    private byte[] guidHeader(int schemaId) {
        var schema = requireNonNull(registry.catchUp().join().schema(".", schemaId));
        return WireFormat.header(schema.guid(), AVRO, List.of());
    }

    private static SimpleRecord withHeader(byte[] header, byte[] value) {
        return new SimpleRecord(1, null, value, new Header[] {new RecordHeader(WireFormat.VALUE_HEADER, header)});
    }

    private static SimpleRecord value(int schemaId, byte[] payload) {
        return new SimpleRecord(framed(schemaId, payload));
    }

    private static byte[] framed(int schemaId, byte[] payload) {
        return WireFormat.withPrefix(schemaId, AVRO, List.of(), payload);
    }

    private static ByteBuffer batch(SimpleRecord... records) {
        return batch(CompressionType.NONE, records);
    }

    private static ByteBuffer batch(CompressionType type, SimpleRecord... records) {
        return MemoryRecords.withRecords(Compression.of(type).build(), records).buffer();
    }
}
