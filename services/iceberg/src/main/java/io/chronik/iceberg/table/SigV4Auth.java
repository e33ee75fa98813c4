package io.chronik.iceberg.table;

import static java.util.Objects.requireNonNull;

import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.apache.iceberg.rest.HTTPHeaders;
import org.apache.iceberg.rest.HTTPRequest;
import org.apache.iceberg.rest.ImmutableHTTPRequest;
import org.apache.iceberg.rest.RESTClient;
import org.apache.iceberg.rest.auth.AuthManager;
import org.apache.iceberg.rest.auth.AuthSession;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import software.amazon.awssdk.identity.spi.AwsCredentialsIdentity;
import software.amazon.awssdk.identity.spi.AwsSessionCredentialsIdentity;

/// Signs the requests to an external catalog. Iceberg's client loads it by name, with properties that the node has
/// completed. Thread-safe.
///
/// @param name of the catalog
public record SigV4Auth(String name) implements AuthManager {
    @Override
    public AuthSession catalogSession(RESTClient client, Map<String, String> properties) {
        String id = properties.get("rest.access-key-id");
        String secret = properties.get("rest.secret-access-key");
        String token = properties.getOrDefault("rest.session-token", "");
        return new Signer(
                token.isEmpty()
                        ? AwsCredentialsIdentity.create(id, secret)
                        : AwsSessionCredentialsIdentity.create(id, secret, token),
                requireNonNull(properties.get("rest.signing-region")),
                properties.getOrDefault("rest.signing-name", "execute-api"));
    }

    @Override
    public void close() {}

    private record Signer(AwsCredentialsIdentity keys, String region, String service) implements AuthSession {
        @Override
        public HTTPRequest authenticate(HTTPRequest request) {
            SdkHttpRequest unsigned = SdkHttpRequest.builder()
                    .method(SdkHttpMethod.fromValue(request.method().name()))
                    .uri(request.requestUri())
                    .build();
            SdkHttpRequest signed = AwsV4HttpSigner.create()
                    .sign(signing -> signing.identity(keys)
                            .request(unsigned)
                            .payload(ContentStreamProvider.fromUtf8String(
                                    Objects.requireNonNullElse(request.encodedBody(), "")))
                            .putProperty(AwsV4HttpSigner.REGION_NAME, region)
                            .putProperty(AwsV4HttpSigner.SERVICE_SIGNING_NAME, service))
                    .request();
            Map<String, String> headers = new TreeMap<>();
            signed.forEachHeader((header, values) -> headers.put(header, String.join(",", values)));
            return ImmutableHTTPRequest.copyOf(request)
                    .withHeaders(HTTPHeaders.of(headers).putIfAbsent(request.headers()));
        }

        @Override
        public void close() {}
    }
}
