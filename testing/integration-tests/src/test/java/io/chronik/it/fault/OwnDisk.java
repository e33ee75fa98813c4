package io.chronik.it.fault;

import io.chronik.it.node.Command;
import io.chronik.it.node.Prerequisites;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;

/// A private file system for one test, in memory or in the file `image`. Mounting it needs root.
public record OwnDisk(Path root, Path image, boolean isMounted) implements AutoCloseable {
    /// `FS_IOC_SHUTDOWN` without a flush, and only on the loop device of the image.
    private static final String POWER_CUT = """
            import fcntl, os, struct, sys
            root = os.open(sys.argv[1], os.O_RDONLY)
            device = os.fstat(root).st_dev
            with open(f"/sys/dev/block/{os.major(device)}:{os.minor(device)}/loop/backing_file") as name:
                if not os.path.samefile(name.read().strip(), sys.argv[2]):
                    sys.exit("another file system")
            fcntl.ioctl(root, 0x8004587D, struct.pack("I", 2))
            """;

    public static OwnDisk mount(Path directory, String kind, int sizeMiB) throws IOException {
        Path root = Files.createDirectories(directory.resolve("mount"));
        Path image = directory.resolve("image");
        String script = kind.equals("tmpfs")
                ? "mount -t tmpfs -o size=" + sizeMiB + "m tmpfs " + root
                : "truncate -s " + sizeMiB + "M " + image + " && mkfs." + kind + " -q " + image + " && mount -o loop "
                        + image + " " + root;
        return new OwnDisk(root, image, run("bash", "-c", script).exitCode() == 0);
    }

    /// Nothing that the kernel has in memory reaches the device any more.
    void cutPower() {
        Prerequisites.program("python3");
        run("python3", "-c", POWER_CUT, root.toString(), image.toString()).expectSuccess();
    }

    void mountAgain() throws IOException {
        unmount();
        mountImage();
    }

    /// When nobody uses it. A mount namespace that was created meanwhile, as by `ip netns exec`, has a copy of the
    /// mount, which would keep the file system without power. Removing the mount point detaches all copies.
    void unmount() throws IOException {
        run("umount", root.toString()).expectSuccess();
        Files.delete(root);
        Awaitility.await("the release of the loop device")
                .dontCatchUncaughtExceptions()
                .until(() -> run("losetup", "--associated", image.toString())
                        .expectSuccess()
                        .out()
                        .isBlank());
        Files.createDirectory(root);
    }

    void mountImage() {
        run("mount", "-o", "loop", image.toString(), root.toString()).expectSuccess();
    }

    private static Command.Result run(String... command) {
        return Command.run(Duration.ofSeconds(60), List.of(command));
    }

    @Override
    public void close() {
        if (isMounted) run("umount", "-l", root.toString());
    }
}
