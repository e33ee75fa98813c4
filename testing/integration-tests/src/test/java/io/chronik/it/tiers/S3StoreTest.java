package io.chronik.it.tiers;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.node.Ports;
import io.chronik.objectstore.Content;
import io.chronik.objectstore.ObjectStore;
import io.chronik.objectstore.StoreContract;
import io.chronik.objectstore.StoreFailure.Kind;
import io.chronik.objectstore.StoreOptions;
import io.chronik.objectstore.check.StoreCheck;
import io.chronik.objectstore.open.ObjectStores;
import io.chronik.objectstore.s3.FaultyProxy;
import io.chronik.objectstore.s3.SeaweedFs;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// The S3 store against SeaweedFS.
@Tag("node")
class S3StoreTest extends StoreContract {
    @SuppressWarnings("NullAway.Init")
    private static SeaweedFs server;

    private final ObjectStore store = server.open(java.util.UUID.randomUUID() + "/cluster");

    @BeforeAll
    static void start(@TempDir Path directory) {
        server = SeaweedFs.start(directory, Ports.free(SeaweedFs.PORTS));
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @AfterEach
    void close() {
        store.close();
    }

    @Override
    protected ObjectStore store() {
        return store;
    }

    @Test
    void aPrefixSeesNothingOfALongerOne() {
        try (ObjectStore other =
                ObjectStores.open(store.url() + "2", SeaweedFs.options(server.endpoint(), Duration.ofSeconds(60)))) {
            other.put("key", Content.of(new byte[1])).join();
        }
        assertThat(store.list("", "").join().entries()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "chronik,nobody,testsecret,AUTHENTICATION",
        "chronik,testkey,wrong,AUTHENTICATION",
        "chronik,readerkey,testsecret,ACCESS_DENIED",
        "missing,testkey,testsecret,NO_SUCH_BUCKET"
    })
    void theCheckNamesWrongKeysAndBuckets(String bucket, String key, String secret, Kind kind) {
        List<StoreCheck.Step> steps = new ArrayList<>();
        try (ObjectStore wrong =
                ObjectStores.open("s3://" + bucket + "/p", options(key, secret, StoreOptions.Checksum.CRC32C))) {
            assertThat(new StoreCheck(wrong, new Random(1), steps::add).run()).isFalse();
        }
        assertThat(steps.getLast().kind()).as(steps.toString()).isEqualTo(kind);
    }

    @ParameterizedTest
    @EnumSource
    void theCheckPassesWithEachChecksum(StoreOptions.Checksum checksum) {
        List<StoreCheck.Step> steps = new ArrayList<>();
        try (ObjectStore checked =
                ObjectStores.open(store.url(), options(SeaweedFs.ACCESS_KEY, SeaweedFs.SECRET_KEY, checksum))) {
            assertThat(new StoreCheck(checked, new Random(1), steps::add).run())
                    .as(steps.toString())
                    .isTrue();
        }
    }

    @Test
    void aResponseThatIsCutOnItsWayIsTruncated() throws IOException {
        try (FaultyProxy proxy = FaultyProxy.before(server.endpoint());
                ObjectStore through =
                        ObjectStores.open(store.url(), SeaweedFs.options(proxy.endpoint(), Duration.ofSeconds(60)))) {
            through.put("key", Content.of(new byte[100_000])).join();
            proxy.always(FaultyProxy.truncateAfter(50_000));

            assertThat(failureOf(through.get("key")).kind()).isEqualTo(Kind.TRUNCATED);
        }
    }

    private static StoreOptions options(String key, String secret, StoreOptions.Checksum checksum) {
        return new StoreOptions(
                Duration.ofSeconds(60),
                Optional.of(server.endpoint()),
                Optional.of("us-east-1"),
                true,
                Optional.of(new StoreOptions.Keys(key, secret, "")),
                Optional.empty(),
                StoreOptions.Encryption.NONE,
                Optional.empty(),
                checksum);
    }
}
