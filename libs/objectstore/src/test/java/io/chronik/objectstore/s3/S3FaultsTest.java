package io.chronik.objectstore.s3;

import static io.chronik.objectstore.StoreContract.failureOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.chronik.objectstore.Content;
import io.chronik.objectstore.ObjectStore;
import io.chronik.objectstore.StoreContract;
import io.chronik.objectstore.StoreFailure;
import io.chronik.objectstore.StoreFailure.Kind;
import io.chronik.objectstore.StoreOptions;
import io.chronik.objectstore.StoreOptions.Checksum;
import io.chronik.objectstore.StoreOptions.Encryption;
import io.chronik.objectstore.open.ObjectStores;
import io.chronik.objectstore.s3.FaultyProxy.Action;
import io.chronik.objectstore.s3.FaultyProxy.Respond;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The S3 store against scripted responses.
@Tag("slow")
class S3FaultsTest {
    private static final Duration LONG = Duration.ofSeconds(60);
    private static final Duration SHORT = Duration.ofMillis(300);
    private static final Respond OBJECT = new Respond(200, Map.of("ETag", "\"1\""), "0123456789");
    private static final Respond STORED = new Respond(200, Map.of("ETag", "\"1\""), "");
    private static final Content SMALL = Content.of("123456789".getBytes(StandardCharsets.US_ASCII));

    private final FaultyProxy server = FaultyProxy.alone();
    private final List<AutoCloseable> opened = new ArrayList<>(List.of(server));
    private final ObjectStore store = open(SeaweedFs.options(server.endpoint(), LONG));

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable each : opened) each.close();
    }

    @ParameterizedTest
    @CsvSource({
        "403,InvalidAccessKeyId,AUTHENTICATION,access.key.id",
        "403,SignatureDoesNotMatch,AUTHENTICATION,secret.access.key",
        "403,AccessDenied,ACCESS_DENIED,s3:PutObject",
        "400,ExpiredToken,EXPIRED_CREDENTIALS,Renew",
        "404,NoSuchBucket,NO_SUCH_BUCKET,Create it",
        "301,PermanentRedirect,WRONG_REGION,s3.region",
        "400,KMS.NotFoundException,SERVER_ERROR,kms.key.id",
        "503,SlowDown,THROTTLED,throttling",
        "200,InternalError,SERVER_ERROR,reported an error"
    })
    void anErrorOfAnyOperationIsNamedWithItsRemedy(int status, String code, Kind kind, String remedy) {
        server.always(FaultyProxy.error(status, code));

        for (CompletableFuture<?> request : everyOperation(store)) {
            StoreFailure failure = failureOf(request);
            assertThat(failure)
                    .hasMessageContainingAll("s3://chronik/p/key", code, remedy)
                    .hasMessageNotContaining(SeaweedFs.SECRET_KEY);
            assertThat(failure.kind()).isEqualTo(kind);
        }
    }

    @Test
    void theBucketsRegionIsSuggested() {
        server.always(new Respond(301, Map.of("x-amz-bucket-region", "eu-west-1"), ""));
        assertThat(failureOf(store.get("key"))).hasMessageContaining("chronik.storage.s3.region to eu-west-1");
    }

    /// Taking either for a stored object, an empty bucket or a missing object could lose data.
    @ParameterizedTest
    @CsvSource({"200", "404"})
    void aWebPageIsNeverTakenForAnAnswerOfTheStore(int status) {
        server.always(new Respond(status, Map.of(), "<html><body>Hello</body></html>"));

        for (CompletableFuture<?> request : List.of(store.put("key", SMALL), store.get("key"), store.list("", ""))) {
            assertThat(failureOf(request).kind()).isEqualTo(Kind.SERVER_ERROR);
        }
    }

    @Test
    void aPassingErrorIsRetriedWithTheWholeContent() {
        server.decide(_ -> server.calls().size() == 1 ? FaultyProxy.ERROR_IN_200 : STORED);

        store.put("key", SMALL).join();

        assertThat(server.calls()).hasSize(2);
    }

    @Test
    void aTruncatedResponseFailsAfterItsWholeParts() {
        server.always(new Respond(
                206, Map.of("ETag", "\"1\"", "Content-Length", "10", "Content-Range", "bytes 5-14/20"), "0123456"));
        List<Integer> parts = new CopyOnWriteArrayList<>();

        assertThat(failureOf(store.read("key", 5, new int[] {5, 5}, (index, _) -> parts.add(index)))
                        .kind())
                .isEqualTo(Kind.TRUNCATED);
        assertThat(parts).containsExactly(0);
        assertThat(failureOf(store.get("key")).kind()).isEqualTo(Kind.TRUNCATED);
    }

    @Test
    void aListingThatIsCutShortNeverLosesAKeySilently() {
        String listing = listing(
                false,
                "<Contents><Key>p/a</Key><Size>1</Size></Contents><Contents><Key>p/b</Key><Size>2</Size></Contents>");
        server.decide(call -> {
            Matcher cut = Pattern.compile("continuation-token=(\\d+)").matcher(call.target());
            int length = cut.find() ? Integer.parseInt(cut.group(1)) : listing.length();
            return new Respond(
                    200,
                    length % 2 == 0 ? Map.of("Content-Length", String.valueOf(listing.length())) : Map.of(),
                    listing.substring(0, length));
        });
        assertThat(store.list("", "").join().entries()).hasSize(2);

        IntStream.range(0, listing.length())
                .filter(length -> length % 3 == 0)
                .mapToObj(length -> store.list("", String.valueOf(length)))
                .toList()
                .forEach(StoreContract::failureOf);
    }

    @Test
    void anEmptyPageOfAListingIsSkipped() {
        server.decide(call -> new Respond(
                200,
                Map.of(),
                call.target().contains("continuation-token=next")
                        ? listing(false, "<Contents><Key>p/a</Key><Size>1</Size></Contents>")
                        : listing(true, "<NextContinuationToken>next</NextContinuationToken>")));

        assertThat(store.list("", "").join())
                .isEqualTo(new ObjectStore.Listing(List.of(new ObjectStore.Entry("a", 1, -1)), ""));
    }

    @Test
    void aDirectoryBucketIsListedByItsTokensAndWholeDirectories() {
        server.decide(call -> {
            if (call.target().contains("start-after") || !call.target().matches(".*prefix=p%2F(&.*)?"))
                return FaultyProxy.error(501, "NotImplemented");
            return new Respond(
                    200,
                    Map.of(),
                    call.target().contains("continuation-token=next")
                            ? listing(false, entry("a1") + entry("b"))
                            : listing(
                                    true,
                                    entry("a3") + entry("a2") + "<NextContinuationToken>next</NextContinuationToken>"));
        });

        assertThat(store.listAll("a").join()).extracting(ObjectStore.Entry::key).containsExactly("a1", "a2", "a3");
    }

    @Test
    void deniedAccessMeansAMissingObjectOnlyIfItIsNotListed() {
        server.decide(call -> call.target().contains("list-type")
                ? new Respond(200, Map.of(), listing(false, entry("secret")))
                : FaultyProxy.error(403, "AccessDenied"));

        assertThat(store.find("missing").join()).isEmpty();
        assertThat(failureOf(store.find("secret")).kind()).isEqualTo(Kind.ACCESS_DENIED);
    }

    @ParameterizedTest
    @CsvSource({"501,NotImplemented", "400,MissingContentMD5"})
    void aStoreThatRejectsCrc32cGetsMd5FromThenOn(int status, String code) {
        server.decide(call -> call.headers().containsKey("content-md5") ? STORED : FaultyProxy.error(status, code));

        store.put("first", SMALL).join();
        store.put("second", SMALL).join();

        assertThat(server.calls()).hasSize(3);
        assertThat(lastHeaders()).doesNotContainKeys("x-amz-checksum-crc32c", "x-amz-sdk-checksum-algorithm");
    }

    private static String entry(String key) {
        return "<Contents><Key>p/" + key + "</Key><Size>1</Size></Contents>";
    }

    @Test
    void bytesFromAnotherPositionAreNotHandedOut() {
        for (Action response :
                List.of(OBJECT, new Respond(206, Map.of("Content-Range", "bytes 0-9/10"), "0123456789"))) {
            server.always(response);
            assertThat(failureOf(store.read("key", 2, new int[] {3}, (_, _) -> {})))
                    .hasMessageContaining("ignored the Range");
        }
    }

    @Test
    void aSilentOrTricklingStoreTimesOut() {
        ObjectStore impatient = open(SeaweedFs.options(server.endpoint(), SHORT));
        for (CompletableFuture<?> request : everyOperation(impatient))
            assertThat(failureOf(request).kind()).isEqualTo(Kind.TIMEOUT);

        server.always(new FaultyProxy.Trickle());
        assertThat(failureOf(impatient.get("key")).kind()).isEqualTo(Kind.TIMEOUT);
    }

    @Test
    void aStalledUploadFreesItsThreadAndContent() {
        assertStalledUploadEnds(server, timeout -> SeaweedFs.options(server.endpoint(), timeout));
    }

    @Test
    void aStoreThatIsDownIsUnreachable() throws IOException {
        // A bound socket that does not listen keeps its port from other tests.
        try (Socket down = new Socket()) {
            down.bind(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0));
            URI endpoint = URI.create("http://127.0.0.1:" + down.getLocalPort());

            StoreFailure failure =
                    failureOf(open(SeaweedFs.options(endpoint, LONG)).get("key"));

            assertThat(failure.kind()).isEqualTo(Kind.UNREACHABLE);
            assertThat(failure).hasMessageContaining(endpoint.toString());
        }
    }

    @Test
    void manyReadsWaitAtOnceAndCloseFailsThemAll() {
        List<CompletableFuture<byte[]>> reads =
                IntStream.range(0, 128).mapToObj(i -> store.get("key" + i)).toList();
        await().until(() -> server.calls().size() == 128);

        store.close();

        assertThat(reads).allSatisfy(read -> assertThat(failureOf(read)).hasMessageContaining("closed"));
    }

    @Test
    void aConnectionIsReused() {
        server.decide(call -> call.method().equals("GET") ? OBJECT : STORED);
        for (int round = 0; round < 10; round++) {
            store.put("key", SMALL).join();
            store.get("key").join();
            store.delete("key").join();
        }
        assertThat(server.connections()).isLessThan(5);
    }

    @Test
    void anUploadIsReadOnceAndSentUnsignedWithItsChecksum() {
        server.always(STORED);
        AtomicInteger opens = new AtomicInteger();

        store.put("a/key", StoreContract.content(9, SMALL.crc32c(), () -> {
                    opens.incrementAndGet();
                    return new ByteArrayInputStream("123456789".getBytes(StandardCharsets.US_ASCII));
                }))
                .join();

        assertThat(opens).hasValue(1);
        assertThat(server.calls().getFirst().target()).isEqualTo("/chronik/p/a/key");
        assertThat(lastHeaders())
                .containsEntry("content-length", "9")
                .containsEntry("x-amz-content-sha256", "UNSIGNED-PAYLOAD")
                .containsEntry("x-amz-checksum-crc32c", "4waSgw==")
                .containsEntry("x-amz-sdk-checksum-algorithm", "CRC32C")
                .doesNotContainKeys("content-md5", "content-encoding", "x-amz-trailer", "x-amz-server-side-encryption");
        assertThat(lastHeaders().get("authorization")).contains("x-amz-checksum-crc32c");
    }

    @Test
    void encryptionAndChecksumAreSentAsConfigured() {
        server.always(STORED);

        open(options(server.endpoint(), LONG, null, Encryption.KMS, Checksum.MD5))
                .put("key", SMALL)
                .join();
        assertThat(lastHeaders())
                .containsEntry("x-amz-server-side-encryption", "aws:kms")
                .containsEntry("x-amz-server-side-encryption-aws-kms-key-id", "alias/key")
                .containsEntry("x-amz-security-token", "token")
                .containsEntry("content-md5", "JfnnlDI7RTiF9RgfG2JNCw==")
                .doesNotContainKey("x-amz-checksum-crc32c");

        open(options(server.endpoint(), LONG, null, Encryption.AES256, Checksum.NONE))
                .put("key", SMALL)
                .join();
        assertThat(lastHeaders())
                .containsEntry("x-amz-server-side-encryption", "AES256")
                .doesNotContainKeys("content-md5", "x-amz-checksum-crc32c");
    }

    @Test
    void aPrivateCaIsTrustedOnlyIfConfiguredAndOnlyForItsHosts(@TempDir Path directory) throws Exception {
        Path ca = directory.resolve("ca.pem");
        FaultyProxy tls = FaultyProxy.withTls(selfSigned(directory.resolve("server.p12"), ca));
        opened.add(tls);
        tls.always(OBJECT);
        URI otherHost = URI.create("https://localhost:" + tls.endpoint().getPort());

        CompletableFuture<byte[]> untrusted =
                open(SeaweedFs.options(tls.endpoint(), LONG)).get("key");
        CompletableFuture<byte[]> misnamed = open(options(otherHost, LONG, ca, Encryption.NONE, Checksum.CRC32C))
                .get("key");

        assertThat(failureOf(untrusted)).hasMessageContaining("s3.ca.file");
        assertThat(failureOf(misnamed).kind()).isEqualTo(Kind.TLS);
        assertThat(open(options(tls.endpoint(), LONG, ca, Encryption.NONE, Checksum.CRC32C))
                        .get("key")
                        .join())
                .hasSize(10);
        assertStalledUploadEnds(tls, timeout -> options(tls.endpoint(), timeout, ca, Encryption.NONE, Checksum.CRC32C));
    }

    /// The content is far larger than the socket's buffers, so the write blocks.
    private void assertStalledUploadEnds(FaultyProxy silent, Function<Duration, StoreOptions> options) {
        silent.always(FaultyProxy.SILENCE);
        ObjectStore impatient = open(options.apply(SHORT));
        AtomicInteger opens = new AtomicInteger();
        CompletableFuture<Boolean> closed = new CompletableFuture<>();
        Content endless = StoreContract.content(1L << 40, 0, () -> {
            opens.incrementAndGet();
            return new ByteArrayInputStream(new byte[0]) {
                @Override
                public synchronized int read(byte[] buffer, int offset, int length) {
                    return length;
                }

                @Override
                public void close() {
                    closed.complete(true);
                }
            };
        });
        // On a busy machine, the first attempts time out before they have begun.
        await().until(() -> failureOf(impatient.put("key", endless)).kind() == Kind.TIMEOUT && opens.get() > 0);
        assertThat(closed).succeedsWithin(LONG);
    }

    private static List<CompletableFuture<?>> everyOperation(ObjectStore store) {
        return List.of(
                store.put("key", SMALL),
                store.get("key"),
                store.read("key", 1, new int[] {2}, (_, _) -> {}),
                store.list("key", ""),
                store.delete("key"));
    }

    private Map<String, String> lastHeaders() {
        return server.calls().getLast().headers();
    }

    private ObjectStore open(StoreOptions options) {
        ObjectStore created = ObjectStores.open(SeaweedFs.url("p"), options);
        opened.add(created);
        return created;
    }

    private static StoreOptions options(
            URI endpoint, Duration timeout, @Nullable Path ca, Encryption encryption, Checksum checksum) {
        return new StoreOptions(
                timeout,
                Optional.of(endpoint),
                Optional.of("us-east-1"),
                true,
                Optional.of(new StoreOptions.Keys("id", "secret", "token")),
                Optional.ofNullable(ca),
                encryption,
                Optional.of("alias/key"),
                checksum);
    }

    private static String listing(boolean truncated, String content) {
        return "<ListBucketResult><IsTruncated>" + truncated + "</IsTruncated>" + content + "</ListBucketResult>";
    }

    private static SSLContext selfSigned(Path keyStore, Path certificate) throws Exception {
        String keytool =
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
        Process generate = new ProcessBuilder(
                        keytool,
                        "-J-XX:TieredStopAtLevel=1",
                        "-genkeypair",
                        "-alias",
                        "server",
                        "-keyalg",
                        "EC",
                        "-dname",
                        "CN=store",
                        "-ext",
                        "san=ip:127.0.0.1",
                        "-keystore",
                        keyStore.toString(),
                        "-storepass",
                        "password")
                .start();
        assertThat(generate.waitFor()).isZero();
        char[] password = "password".toCharArray();
        KeyStore keys = KeyStore.getInstance(keyStore.toFile(), password);
        Files.writeString(
                certificate,
                "-----BEGIN CERTIFICATE-----\n"
                        + Base64.getMimeEncoder()
                                .encodeToString(keys.getCertificate("server").getEncoded())
                        + "\n-----END CERTIFICATE-----\n");
        KeyManagerFactory managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        managers.init(keys, password);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(managers.getKeyManagers(), null, null);
        return context;
    }
}
