package io.chronik.quorum.directory;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BirthTimeTest {
    private final Path root;
    private final Path dataDir;
    private final Path file;

    BirthTimeTest(@TempDir Path root) throws IOException {
        this.root = root;
        dataDir = Files.createDirectory(root.resolve("data"));
        file = dataDir.resolve("birth-time");
    }

    @Test
    void aDirectoryOfAnEarlierReleaseIsNoCopy() {
        assertThat(new BirthTime(dataDir).isCopy()).isFalse();
    }

    @Test
    void aDirectoryWithOtherPermissionsAndAnotherPathIsNoCopy() throws IOException {
        new BirthTime(dataDir).renew();

        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-rw----"));
        Path renamed = Files.move(dataDir, root.resolve("renamed"));

        assertThat(new BirthTime(renamed).isCopy()).isFalse();
    }

    @Test
    void theModificationTimeStandsInWhereBirthTimesAreUnknown() throws IOException {
        new BirthTime(dataDir).renew();

        assertThat(file).hasContent(Files.getLastModifiedTime(file).toMillis() + "\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "", "garbage"})
    void onlyAnotherTimeShowsACopyAndAnyContentIsRenewed(String content) throws IOException {
        Files.writeString(file, content);
        BirthTime birth = new BirthTime(dataDir);
        assertThat(birth.isCopy()).isEqualTo(content.equals("1"));

        birth.renew();

        assertThat(birth.isCopy()).isFalse();
        assertThat(Files.readString(file)).isNotEqualTo(content).matches("\\d+\n");
    }
}
