package io.chronik.cli.schema;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.admin.schema.Decoded;
import io.chronik.admin.schema.RecordDecoder;
import io.chronik.admin.schema.RecordPart;
import io.chronik.admin.schema.RegistryClient;
import io.chronik.admin.schema.SchemaCache;
import io.chronik.admin.schema.SchemaDefinition;
import io.chronik.admin.schema.SchemaLookup;
import io.chronik.schemas.SchemaSource;
import io.chronik.schemas.SchemaType;
import io.chronik.schemas.wire.SchemaId;
import io.chronik.schemas.wire.WireFormat;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LaterVersionsTest {
    private final RegistryClient registry = new RegistryClient(new MemoryRegistry());
    private final RecordDecoder decoder = new RecordDecoder(registry, new SchemaCache(), () -> 0);

    @ParameterizedTest
    @CsvSource({"sum, total, sum", "total, other, total", "amount, other, amount", "sum, amount, sum"})
    void aDeletedVersionStillRenamesAFieldUnlessTheNextOneTakesThatBack(String name, String alias, String expected) {
        registry.setCompatibility("", "NONE");
        register(SchemaType.AVRO, avro("amount", "none"));
        register(SchemaType.AVRO, avro("total", "amount"));
        register(SchemaType.AVRO, avro(name, alias));

        var _ = registry.delete("t-value", Optional.of("2"), false);

        assertThat(typed(decoder, WireFormat.withPrefix(1, SchemaType.AVRO, List.of(), new byte[] {14}))
                        .json())
                .isEqualTo("{\"" + expected + "\":7}");
    }

    @Test
    void namesFollowARenameInTheMessageThatRecordsUse() {
        String file = "syntax = 'proto3'; message A { int32 x = 1; } message B { int32 %s = 1; }";
        register(SchemaType.PROTOBUF, file.formatted("x"));
        register(SchemaType.PROTOBUF, file.formatted("y"));
        List<SchemaLookup> lookups = new ArrayList<>();

        Decoded.Typed typed = typed(
                decoder.reportingTo(lookups::add),
                WireFormat.withPrefix(1, SchemaType.PROTOBUF, List.of(1), new byte[] {8, 2}));

        assertThat(decoder.renames("t", List.of(), lookups).present("x")).isEqualTo("y");
        assertThat(decoder.renames("t", RecordPart.VALUE, typed).present("x")).isEqualTo("y");
    }

    @Test
    void aNameFollowsTheRenameOfEachEventType() {
        for (String name : List.of("paid", "refunded")) {
            register("t-" + name, SchemaType.AVRO, avro("amount", "none"));
            register("t-" + name, SchemaType.AVRO, avro(name, "amount"));
        }

        assertThat(decoder.renames("t", List.of("t-paid", "t-refunded"), List.of())
                        .allPresent("amount"))
                .containsExactly("paid", "refunded");
    }

    @Test
    void whiteSpaceMakesNoOtherSchema() {
        String inner = avro("n", "m").replace('\'', '"');
        String outer = "{'type':'array','items':'R'}".replace('\'', '"');

        assertThat(lookupOf(outer.replace(",", ", "), inner.replace(",", ", "))).isEqualTo(lookupOf(outer, inner));
        assertThat(lookupOf(outer, inner.replace("long", "int"))).isNotEqualTo(lookupOf(outer, inner));
    }

    private static SchemaLookup lookupOf(String text, String dependency) {
        var source = new SchemaSource(SchemaType.AVRO, text, List.of(new SchemaSource.Dependency("R", dependency)));
        return SchemaLookup.found(RecordPart.VALUE, new SchemaId.Id(1), source);
    }

    private static Decoded.Typed typed(RecordDecoder by, byte[] value) {
        return (Decoded.Typed) by.typed("t", RecordPart.VALUE, null, ByteBuffer.wrap(value));
    }

    private static String avro(String name, String alias) {
        return "{'type':'record','name':'R','fields':[{'name':'%s','type':'long','default':0,'aliases':['%s']}]}"
                .formatted(name, alias);
    }

    private void register(SchemaType type, String text) {
        register("t-value", type, text);
    }

    private void register(String subject, SchemaType type, String text) {
        var _ = registry.register(subject, SchemaDefinition.of(type, text.replace('\'', '"'), List.of()), false);
    }
}
