package io.chronik.objectstore.s3;

import io.chronik.objectstore.StoreFailure.Kind;
import io.chronik.objectstore.StoreOptions;
import io.chronik.objectstore.request.StoreRequest;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.SdkSystemSetting;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.regions.providers.DefaultAwsRegionProviderChain;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;

/// Configures the SDK's client.
final class S3Clients {
    private S3Clients() {}

    static S3Client create(StoreOptions options, StoreRequest first) {
        HttpTransport transport;
        try {
            transport = new HttpTransport(options.timeout(), TlsSockets.trusting(options.caFile()));
        } catch (IllegalArgumentException e) {
            throw first.failure(Kind.TLS, String.valueOf(e.getMessage()), e);
        }
        S3ClientBuilder builder = S3Client.builder()
                .httpClient(transport)
                .region(region(options, first))
                .credentialsProvider(options.keys().map(S3Clients::fixed).orElseGet(Chain::new))
                .forcePathStyle(options.pathStyle())
                .putAuthScheme(new UnsignedPayloadScheme())
                // Segments carry their own checksums, and many compatible stores reject the SDK's trailing ones.
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .overrideConfiguration(config -> config.retryStrategy(AwsRetryStrategy.standardRetryStrategy()));
        options.endpoint().ifPresent(builder::endpointOverride);
        return builder.build();
    }

    private static Region region(StoreOptions options, StoreRequest first) {
        if (options.region().isPresent()) return Region.of(options.region().get());
        // The region of the machine says nothing about another store, and asking for it takes time outside of AWS.
        if (options.endpoint().isPresent())
            return SdkSystemSetting.AWS_REGION.getStringValue().map(Region::of).orElse(Region.US_EAST_1);
        try {
            return DefaultAwsRegionProviderChain.builder().build().getRegion();
        } catch (SdkException e) {
            throw first.failure(
                    Kind.WRONG_REGION,
                    "the bucket's region is not known. Set chronik.storage.s3.region, or chronik.storage.s3.endpoint for a store other than Amazon S3.",
                    e);
        }
    }

    private static AwsCredentialsProvider fixed(StoreOptions.Keys keys) {
        return StaticCredentialsProvider.create(
                keys.sessionToken().isEmpty()
                        ? AwsBasicCredentials.create(keys.accessKeyId(), keys.secretAccessKey())
                        : AwsSessionCredentials.create(
                                keys.accessKeyId(), keys.secretAccessKey(), keys.sessionToken()));
    }

    /// The SDK's chain, with a failure that can be told from those of the store.
    private static final class Chain implements AwsCredentialsProvider, AutoCloseable {
        private final DefaultCredentialsProvider chain =
                DefaultCredentialsProvider.builder().build();

        @Override
        public AwsCredentials resolveCredentials() {
            try {
                return chain.resolveCredentials();
            } catch (SdkException e) {
                throw HttpTransport.REQUEST
                        .get()
                        .failure(
                                Kind.AUTHENTICATION,
                                "found no credentials in the environment, a web identity, a profile, the container or the instance."
                                        + " Set chronik.storage.s3.access.key.id and chronik.storage.s3.secret.access.key, or give the node a role.",
                                e);
            }
        }

        @Override
        public void close() {
            chain.close();
        }
    }
}
