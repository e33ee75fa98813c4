package io.chronik.it.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.cluster.ClusterProcess;
import io.chronik.it.node.TempDirs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Properties;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Secures three nodes and rotates their CA while clients produce. Each client keeps working until it has switched
/// to TLS, and no acknowledged record is lost.
@Tag("cluster")
class SecuredUnderLoadTest {
    private final Path directory = TempDirs.create("chronik-it-secured");

    @AfterEach
    void delete() {
        TempDirs.delete(directory);
    }

    @Test
    void noClientFailsAndNothingIsLost() throws Exception {
        try (ClusterProcess cluster = ClusterProcess.of(3, directory)) {
            cluster.start();
            cluster.awaitHealthy(3);
            String topic = cluster.createTopic("records", 6, 3);
            SecurityCommands commands = new SecurityCommands(directory.resolve("security"), cluster);
            Set<String> acknowledged = new HashSet<>();

            Properties open = new Properties();
            open.put("bootstrap.servers", cluster.bootstrap());
            try (SteadyClient before = new SteadyClient("before", topic, open)) {
                before.awaitProgress();
                commands.security("init").expectSuccess();
                before.awaitProgress();
                Properties encrypted = commands.properties("admin.properties");
                try (SteadyClient moved = new SteadyClient("moved", topic, encrypted)) {
                    moved.awaitProgress();
                    acknowledged.addAll(before.end());

                    // It knows the first authority only.
                    Path first = Files.copy(commands.files().resolve("authority.pem"), directory.resolve("first.pem"));
                    encrypted.put("ssl.truststore.location", first.toString());
                    try (SteadyClient late = new SteadyClient("late", topic, encrypted)) {
                        for (String step :
                                new String[] {"finish", "renew --no-revoke", "renew --authority --no-revoke"}) {
                            commands.security(step).expectSuccess();
                            moved.awaitProgress();
                            late.awaitProgress();
                        }
                        acknowledged.addAll(late.end());
                    }
                    commands.security("renew --retire --no-revoke").expectSuccess();
                    moved.awaitProgress();
                    acknowledged.addAll(moved.end());
                }
            }

            Properties reader = commands.properties("admin.properties");
            System.out.println("cluster: secured and renewed under load, " + acknowledged.size() + " acknowledged");
            SecurityCommands.lines(reader, topic).forEach(acknowledged::remove);
            assertThat(acknowledged).as("lost").isEmpty();
        }
    }
}
