package io.chronik.cli.schema;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.admin.carrier.BindingRequest;
import io.chronik.admin.schema.Decoded;
import io.chronik.admin.schema.RecordDecoder;
import io.chronik.admin.schema.RecordPart;
import io.chronik.admin.schema.RegistryClient;
import io.chronik.admin.schema.SchemaCache;
import io.chronik.admin.schema.SchemaLookup;
import io.chronik.admin.schema.SchemaLookups;
import io.chronik.protocol.extension.RecordCodec;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// `-Dtest.scale=N` runs N times as many seeds.
class SchemaLookupsTest {
    private Map<String, String> settings = Map.of();
    private long nowMs;

    record Stored(List<SchemaLookup> lookups) {}

    @Test
    void storedLookupsAndCachesNoticeEveryChangeOfAResult() {
        int changedResults = 0;
        int keptLookups = 0;
        for (long seed = 0; seed < 30L * Integer.getInteger("test.scale", 1); seed++) {
            // Given
            MemoryRegistry memory = new MemoryRegistry();
            var registry = new RegistryClient(
                    request -> BindingRequest.topicOf(request).isPresent()
                            ? BindingRequest.response(settings)
                            : memory.send(request));
            var schemas = new RandomSchemas(registry, "t", seed);
            settings = schemas.settings();
            RecordDecoder lasting = decoder(registry);
            for (int step = 0; step < 25; step++) {
                List<byte[]> records =
                        Stream.generate(schemas::payload).limit(2).toList();
                SchemaLookups lookups = new SchemaLookups(List.of());
                List<String> before = read(lasting.reportingTo(lookups::add), records);
                byte[] stored = RecordCodec.write(Stored.class, new Stored(lookups.all()));
                assertThat(decoder(registry).areCurrent("t", lookups.all()))
                        .as("seed %s, %s", seed, schemas)
                        .isTrue();

                // When
                schemas.change();
                nowMs += 5_000;

                // Then
                List<String> after = read(decoder(registry), records);
                assertThat(read(lasting, records))
                        .as("seed %s, %s", seed, schemas)
                        .isEqualTo(after);
                if (decoder(registry)
                        .areCurrent("t", RecordCodec.read(Stored.class, stored).lookups())) {
                    assertThat(after).as("seed %s, %s", seed, schemas).isEqualTo(before);
                    keptLookups++;
                }
                if (!after.equals(before)) changedResults++;
            }
        }
        assertThat(changedResults).isGreaterThan(50);
        assertThat(keptLookups).isGreaterThan(300);
    }

    private RecordDecoder decoder(RegistryClient registry) {
        return new RecordDecoder(registry, new SchemaCache(), () -> nowMs);
    }

    private static List<String> read(RecordDecoder decoder, List<byte[]> records) {
        return records.stream()
                .flatMap(bytes -> Stream.of(
                        decoder.typed("t", RecordPart.VALUE, null, ByteBuffer.wrap(bytes)),
                        decoder.key("t", null, ByteBuffer.wrap(bytes))))
                .map(decoded -> switch (decoded) {
                    case Decoded.Typed typed -> typed.json();
                    case Decoded.AsJson shown -> shown.json();
                    case Decoded.Plain _, Decoded.Undecodable _ -> "bytes";
                })
                .toList();
    }
}
