package io.chronik.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.host.files.FileHarm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class StoredTlsTest {
    private static final List<String> FILES =
            List.of(ClusterTls.KEY, ClusterTls.AUTHORITIES, ClusterTls.SECURITY, ClusterTls.CERTIFICATE);

    @TempDir
    Path dataDir;

    @ParameterizedTest
    @EnumSource
    void damageToAnyOneFileChangesNothing(FileHarm harm) throws Exception {
        NodeKey.write(file(ClusterTls.KEY), "key");
        for (String name : Stream.concat(FILES.stream(), Stream.of("copy")).toList()) {
            // Given
            new StoredTls(dataDir).write("old CA", "off", "old certificate", Optional.empty());
            byte[] older = Files.readAllBytes(file(name));
            new StoredTls(dataDir).write("CA", "required", "certificate", Optional.empty());

            // When
            harm.applyTo(file(name), older);

            // Then
            assertThat(afterRestart()).as(name).containsExactly("key", "CA", "required", "certificate");
        }
    }

    @Test
    void filesThatAnEarlierReleaseHasReplacedAreKept() throws Exception {
        NodeKey.write(file(ClusterTls.KEY), "key");
        new StoredTls(dataDir).write("CA", "required", "certificate", Optional.empty());

        for (String name : FILES) NodeKey.write(file(name), "new");

        assertThat(afterRestart()).containsOnly("new");
    }

    private List<String> afterRestart() throws IOException {
        StoredTls stored = new StoredTls(dataDir);
        stored.recover();
        List<String> texts = new ArrayList<>();
        for (String name : FILES) texts.add(stored.read(name));
        return texts;
    }

    private Path file(String name) {
        return dataDir.resolve(ClusterTls.DIRECTORY).resolve(name);
    }
}
