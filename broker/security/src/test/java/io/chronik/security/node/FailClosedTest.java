package io.chronik.security.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.host.startup.StartFailure;
import io.chronik.quorum.controller.MetadataService;
import io.chronik.server.TestCluster;
import io.chronik.server.authorization.AuthorizationTable;
import io.chronik.server.feature.Feature;
import io.chronik.server.feature.Features;
import io.chronik.server.feature.NodeContext;
import io.chronik.server.feature.SecurityProvider;
import io.chronik.server.security.NodeSecurity;
import io.chronik.tls.NodeTls;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A node whose security feature is missing or fails never serves clients.
@Tag("slow")
class FailClosedTest {
    private final AtomicBoolean servedClients = new AtomicBoolean();

    @TempDir
    Path directory;

    @Test
    void aNodeWithoutTheSecurityFeatureDoesNotStartAndWritesNothing() {
        assertThatThrownBy(() -> start(List.of()))
                .isInstanceOf(StartFailure.class)
                .hasMessageContaining("exactly one security provider");

        assertThat(servedClients).isFalse();
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void aNodeWhoseSecurityFeatureFailsDoesNotOpenItsClientListeners() {
        SecurityProvider failing = new SecurityProvider() {
            @Override
            public String name() {
                return "security";
            }

            @Override
            public NodeSecurity enforce(
                    NodeContext node, MetadataService metadata, NodeTls tls, AuthorizationTable table) {
                throw new IllegalStateException("no authorizer");
            }
        };

        assertThatThrownBy(() -> start(List.of(failing))).hasStackTraceContaining("no authorizer");

        assertThat(servedClients).isFalse();
    }

    private void start(List<Feature> features) {
        TestCluster.unstarted(directory, 1)
                .features(() -> Features.of(features))
                .aroundRequests(handler -> {
                    servedClients.set(true);
                    return handler;
                })
                .start()
                .close();
    }
}
