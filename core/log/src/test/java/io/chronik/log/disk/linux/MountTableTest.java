package io.chronik.log.disk.linux;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.Charset;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MountTableTest {
    private static final List<String> MOUNTS = List.of(
            "22 1 0:2 / / rw - rootfs rootfs rw",
            "28 1 254:0 / / rw,relatime - overlay overlay rw,lowerdir=/a,upperdir=/b",
            "31 28 8:1 /vol /data rw,noatime shared:7 master:1 - xfs /dev/sda1 rw",
            "32 28 8:2 / /database rw - ext4 /dev/sdb rw",
            "33 31 0:40 / /data/remote\\040disk rw - fuse.sshfs host: rw",
            "34 28 8:3 / /twice rw - ext4 /dev/sdc rw",
            "36 28 8:4 / /mnt/Données rw - btrfs /dev/sdd rw",
            "37 28 0:42 / /mnt/no\\000path rw - tmpfs none rw",
            "35 34 0:41 / /twice rw - nfs4 host:/x rw");

    @ParameterizedTest
    @CsvSource({
        "/, overlay",
        "/home/chronik, overlay",
        "/data, xfs",
        "/data/node, xfs",
        "/database/node, ext4",
        "/data/remote disk/node, fuse.sshfs",
        "/twice/node, nfs4",
        "/mnt/Données/node, btrfs"
    })
    void theFileSystemIsThatOfTheClosestMount(String path, String expected) {
        assertThat(MountTable.fileSystem(table(UTF_8), path.getBytes(UTF_8))).isEqualTo(expected);
    }

    @Test
    void aMissingMountIsAnUnknownFileSystem() {
        assertThat(MountTable.fileSystem(new byte[0], "/data".getBytes(UTF_8))).contains("unknown");
    }

    @Test
    void aMountWhoseNameIsNotValidUtf8DoesNotHideTheOthers() {
        assertThat(MountTable.fileSystem(table(ISO_8859_1), "/data/node".getBytes(UTF_8)))
                .isEqualTo("xfs");
    }

    private static byte[] table(Charset names) {
        return String.join("\n", MOUNTS).getBytes(names);
    }
}
