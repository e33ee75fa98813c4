package io.chronik.quorum.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.host.config.HostPort;
import io.chronik.host.files.FileHarm;
import io.chronik.quorum.NodeIdentity;
import io.chronik.quorum.RaftSettings;
import io.chronik.quorum.address.AddressHistory;
import io.chronik.quorum.address.NodeAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class NodePropertiesTest {
    private static final RaftSettings SETTINGS =
            RaftSettings.defaults("INTERNAL", InetSocketAddress.createUnresolved("127.0.0.1", 9093));

    @TempDir
    Path dataDir;

    @Test
    void anIdentityComesBackAsItWasWritten() throws Exception {
        // Given
        NodeIdentity identity = new NodeIdentity("cluster", 7, Uuid.randomUuid());

        // When
        NodeProperties written = new NodeProperties(
                identity,
                false,
                true,
                4711,
                new AddressHistory(
                        new HostPort("::1", 9093),
                        List.of(NodeAddress.parse("1@old-1:9093"), NodeAddress.parse("2@[fd00::2]:9093"))));
        written.write(dataDir);

        // Then
        assertThat(NodeProperties.read(dataDir, 7)).contains(written);
        assertThat(files()).containsExactly(NodeProperties.FILE_NAME, PropertiesCopies.COPY_NAME);
    }

    @Test
    void aFileOfASingleNodeReleaseIsAFoundersAndAVoters() throws Exception {
        // When
        Files.writeString(
                dataDir.resolve(NodeProperties.FILE_NAME),
                "version=1\ncluster.id=c\nnode.id=1\ndirectory.id=AAAAAAAA_u0AAAAAAAC-7w\n");

        // Then
        NodeIdentity identity = new NodeIdentity("c", 1, Uuid.fromString("AAAAAAAA_u0AAAAAAAC-7w"));
        assertThat(NodeProperties.read(dataDir, 1))
                .contains(new NodeProperties(identity, true, true, -1, AddressHistory.UNKNOWN));
    }

    @Test
    void whatANodeRemembersComesBack() {
        // Given
        MetadataDirectory directory = new MetadataDirectory(dataDir);
        directory.join(3, "c");

        // When
        directory.becameVoter();
        directory.registered(42);

        // Then
        NodeProperties found = NodeProperties.read(dataDir, 3).orElseThrow();
        assertThat(found.bootstrapped()).isFalse();
        assertThat(found.wasVoter()).isTrue();
        assertThat(found.registeredEpoch()).isEqualTo(42);
    }

    @Test
    void whoStartsOverIsAnotherDirectoryOfTheSameNode() {
        // Given
        MetadataDirectory directory = new MetadataDirectory(dataDir);
        NodeIdentity before = start(directory);

        // When
        NodeIdentity after = directory.reset();

        // Then
        assertThat(after.clusterId()).isEqualTo("c");
        assertThat(after.directoryId()).isNotEqualTo(before.directoryId());
        assertThat(directory.wasVoter()).isFalse();
        assertThat(directory.log()).isEmptyDirectory();
        assertThat(new MetadataDirectory(dataDir).identity(1)).contains(after);
    }

    @Test
    void anotherClustersDirectoryIsRefused() {
        // When
        NodeIdentity found = new NodeIdentity("theirs", 1, Uuid.randomUuid());

        // Then
        assertThatThrownBy(() -> NodeProperties.checkCluster(dataDir, found, "ours"))
                .isInstanceOf(UnusableDataDirectory.class)
                .hasMessageContaining("belongs to cluster theirs, not to cluster ours");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "version=1\n",
                "version=2\ncluster.id=c\nnode.id=1\ndirectory.id=AAAAAAAA_u0AAAAAAAC-7w\n",
                """
                version=2
                cluster.id=c
                node.id=1
                directory.id=AAAAAAAA_u0AAAAAAAC-7w
                founded=yes
                was.voter=true
                """,
                "version=3\ncluster.id=c\nnode.id=1\ndirectory.id=AAAAAAAA_u0AAAAAAAC-7w\n",
                "version=4\ncluster.id=c\nnode.id=1\ndirectory.id=AAAAAAAA_u0AAAAAAAC-7w\n",
                "version=1\ncluster.id=c\nnode.id=one\ndirectory.id=AAAAAAAA_u0AAAAAAAC-7w\n",
                "version=1\ncluster.id=c\nnode.id=1\ndirectory.id=?\n",
                "version=1\ncluster.id=\nnode.id=1\ndirectory.id=AAAAAAAA_u0AAAAAAAC-7w\n",
                "version=\\u00g1"
            })
    void aFileThatCanNotBeUnderstoodIsRefused(String text) throws Exception {
        // When
        Files.writeString(dataDir.resolve(NodeProperties.FILE_NAME), text);

        // Then
        assertThatThrownBy(() -> NodeProperties.read(dataDir, 1))
                .isInstanceOf(UnusableDataDirectory.class)
                .hasMessageContaining(NodeProperties.FILE_NAME);
    }

    @Test
    void anInterruptedFirstStartBeginsAgain() throws Exception {
        // Given
        MetadataDirectory directory = new MetadataDirectory(dataDir);
        NodeIdentity first = start(directory);
        Files.delete(dataDir.resolve(NodeProperties.FILE_NAME));
        Files.delete(dataDir.resolve(PropertiesCopies.COPY_NAME));

        // When
        NodeIdentity second = start(directory);

        // Then
        assertThat(second.directoryId()).isNotEqualTo(first.directoryId());
        assertThat(start(directory)).isEqualTo(second);
    }

    @Test
    void aMetadataLogWithoutIdentityIsNeverOverwritten() throws Exception {
        // Given
        MetadataDirectory directory = new MetadataDirectory(dataDir);
        start(directory);
        Files.delete(dataDir.resolve(NodeProperties.FILE_NAME));
        Files.delete(dataDir.resolve(PropertiesCopies.COPY_NAME));
        Path segment = Files.writeString(directory.log().resolve("00000000000000000000.log"), "precious");

        // When
        assertThatThrownBy(() -> start(directory))
                .isInstanceOf(UnusableDataDirectory.class)
                .hasMessageContaining("restore that file");

        // Then
        assertThat(segment).hasContent("precious");
    }

    private List<String> files() throws Exception {
        try (Stream<Path> files = Files.list(dataDir)) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }

    /// What a single node does with its directory at every start.
    private static NodeIdentity start(MetadataDirectory directory) {
        return directory.identity(1).orElseGet(() -> directory.bootstrap(1, "c", SETTINGS, List.of()));
    }

    @ParameterizedTest
    @EnumSource
    void eitherFileIsRepairedFromTheOther(FileHarm harm) throws Exception {
        MetadataDirectory directory = new MetadataDirectory(dataDir);
        NodeIdentity identity = start(directory);
        for (String name : List.of(NodeProperties.FILE_NAME, PropertiesCopies.COPY_NAME)) {
            // Given
            byte[] older = Files.readAllBytes(dataDir.resolve(name));
            directory.registered(directory.registeredEpoch() + 1);
            harm.applyTo(dataDir.resolve(name), older);

            // When
            MetadataDirectory restarted = new MetadataDirectory(dataDir);
            assertThat(restarted.identity(1)).contains(identity);
            restarted.verifyProperties();

            // Then
            assertThat(restarted.registeredEpoch()).isEqualTo(directory.registeredEpoch());
            assertThat(PropertiesCopies.in(dataDir).areIntact()).isTrue();
        }
    }

    @Test
    void noFlippedBitAndNoTruncationChangesWhatIsRead() throws Exception {
        start(new MetadataDirectory(dataDir));
        var written = NodeProperties.read(dataDir, 1);
        Path file = dataDir.resolve(NodeProperties.FILE_NAME);
        byte[] intact = Files.readAllBytes(file);

        for (int at = 0; at < intact.length; at++) {
            byte[] flipped = intact.clone();
            flipped[at] ^= (byte) (1 << (at % 8));
            for (byte[] damaged : List.of(flipped, Arrays.copyOf(intact, at))) {
                Files.write(file, damaged);
                assertThat(NodeProperties.read(dataDir, 1)).isEqualTo(written);
            }
        }
    }

    @Test
    void whatAnEarlierReleaseWroteAfterARollbackCounts() throws Exception {
        start(new MetadataDirectory(dataDir));
        Path file = dataDir.resolve(NodeProperties.FILE_NAME);
        String text = Files.readString(file);

        Files.writeString(file, text.substring(text.indexOf('#')).replace("epoch=-1", "epoch=9"));

        assertThat(NodeProperties.read(dataDir, 1).orElseThrow().registeredEpoch())
                .isEqualTo(9);
    }
}
