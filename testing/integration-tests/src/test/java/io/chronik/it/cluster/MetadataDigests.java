package io.chronik.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.node.Pages;
import java.net.http.HttpResponse;
import java.util.Map;
import java.util.TreeMap;

/// Reads from each node how much metadata it has applied, and the digest of its image.
public final class MetadataDigests {
    private MetadataDigests() {}

    /// All nodes that run come to the same image at the same index.
    public static void assertEqual(ClusterProcess cluster) {
        ClusterProcess.await("equal metadata")
                .untilAsserted(() -> assertThat(of(cluster).values().stream().distinct())
                        .as("digests: %s", of(cluster))
                        .hasSize(1));
    }

    /// By node.
    public static Map<Integer, String> of(ClusterProcess cluster) {
        Map<Integer, String> digests = new TreeMap<>();
        for (int id : cluster.ids()) {
            if (cluster.node(id).isAlive()) {
                digests.put(id, page(cluster, id, "/v1/metadata/digest").body());
            }
        }
        return digests;
    }

    public static HttpResponse<String> page(ClusterProcess cluster, int id, String path) {
        String address = cluster.node(id).httpAddress();
        return cluster.tls()
                .map(tls -> Pages.getEncrypted(address, path, tls))
                .orElseGet(() -> Pages.get(address, path));
    }
}
