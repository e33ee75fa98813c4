package io.chronik.iceberg.node;

import io.chronik.iceberg.call.Job;
import io.chronik.protocol.Failure;
import java.util.Map;
import java.util.TreeMap;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.core.exception.SdkException;

/// Finds the keys for SigV4 in the node, because the child does not get its environment. Thread-safe; may block.
final class AwsKeys {
    private static final DefaultCredentialsProvider CHAIN =
            DefaultCredentialsProvider.builder().build();

    private AwsKeys() {}

    static Job.ExternalCatalog addTo(Job.ExternalCatalog catalog) {
        Map<String, String> properties = new TreeMap<>(catalog.properties());
        try {
            AwsCredentials keys = CHAIN.resolveCredentials();
            properties.put(CatalogSettings.KEY_ID, keys.accessKeyId());
            properties.put(CatalogSettings.SECRET_KEY, keys.secretAccessKey());
            if (keys instanceof AwsSessionCredentials session)
                properties.put("rest.session-token", session.sessionToken());
        } catch (SdkException e) {
            throw new Failure(
                    "found no AWS credentials for the catalog; give the node a role, or set " + CatalogSettings.KEY_ID
                            + " and " + CatalogSettings.SECRET_KEY + " in " + CatalogSettings.FILE,
                    e);
        }
        return new Job.ExternalCatalog(catalog.namespace(), properties);
    }
}
