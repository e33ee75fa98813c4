package io.chronik.log.disk.linux;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SyncfsSupportTest {
    @ParameterizedTest
    @CsvSource({
        "5.17.0, ext4",
        "5.19.0-46-generic, ext4",
        "6.18.44-fc-v3296, ext4",
        "6.12.0-55.el10.x86_64, xfs",
        "6.1.0-rc1, btrfs",
        "10.0.1, ext3",
        "6.1.0, tmpfs"
    })
    void areThereWhereKernelAndFileSystemNoteThem(String kernel, String fileSystem) {
        assertThat(SyncfsSupport.whyNot(kernel, fileSystem)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "5.16.20",
                "5.14.0-427.el9.x86_64",
                "5.8.0",
                "5.4.0-150-generic",
                "4.18.0-513.el8.x86_64",
                "4.4.0",
                "3.10.0-1160.el7"
            })
    void areNotThereInOlderKernels(String kernel) {
        assertThat(SyncfsSupport.whyNot(kernel, "ext4")).get().asString().contains("5.17");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "overlay",
                "fuse",
                "fuse.sshfs",
                "fuseblk",
                "virtiofs",
                "nfs4",
                "cifs",
                "9p",
                "zfs",
                "ext2",
                "anything"
            })
    void areNotExpectedOfOtherFileSystems(String fileSystem) {
        assertThat(SyncfsSupport.whyNot("6.18.1", fileSystem)).get().asString().contains(fileSystem);
    }

    @Test
    void areNotExpectedOfAnUnknownKernel() {
        assertThat(SyncfsSupport.whyNot("Microsoft", "ext4")).isPresent();
    }
}
