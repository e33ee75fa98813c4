package io.chronik.log.sync;

import java.io.FileInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/// How long a thread has been ready to run without a CPU, which includes the time that a container's limit held it
/// back.
final class CpuWait {
    private CpuWait() {}

    /// The wait since the calling thread began. 0 where Linux's scheduler statistics are not there.
    static long ofThisThreadNs() {
        try (FileInputStream in = new FileInputStream("/proc/thread-self/schedstat")) {
            // RUNNING-NS WAITING-NS TIME-SLICES
            String[] fields = new String(in.readNBytes(128), StandardCharsets.US_ASCII).split(" ", -1);
            return fields.length < 3 ? 0 : Long.parseLong(fields[1]);
        } catch (IOException | NumberFormatException unreadable) {
            return 0;
        }
    }
}
