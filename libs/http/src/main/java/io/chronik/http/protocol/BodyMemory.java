package io.chronik.http.protocol;

import java.net.InetAddress;
import java.util.HashMap;
import java.util.Map;

/// The heap for the large request bodies of a port. One address cannot take all of it. Runs on the port's only event
/// loop.
final class BodyMemory {
    private static final long ADDRESS_BYTES = 4L * RequestBody.MAX_BYTES;

    private final long limitBytes;
    private final Map<InetAddress, Long> byAddress = new HashMap<>();
    private long usedBytes;

    BodyMemory(long heapBytes) {
        limitBytes = Math.max(ADDRESS_BYTES + RequestBody.MAX_BYTES, heapBytes / 32);
    }

    /// @param bytes negative to return them
    /// @throws HttpError if there is no room, and then nothing has changed
    void add(InetAddress address, long bytes) {
        long ownBytes = byAddress.getOrDefault(address, 0L) + bytes;
        if (ownBytes > ADDRESS_BYTES || usedBytes + bytes > limitBytes)
            throw new HttpError(
                    503,
                    "this node is busy: it holds at most " + (limitBytes >> 20) + " MiB of request bodies at a time, "
                            + (ADDRESS_BYTES >> 20) + " MiB of them from one address; try again");
        usedBytes += bytes;
        if (ownBytes == 0) byAddress.remove(address);
        else byAddress.put(address, ownBytes);
    }
}
