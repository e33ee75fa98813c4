package io.chronik.tiers.format;

import io.chronik.log.epoch.LeaderEpochHistory;
import io.chronik.metadata.tier.ObjectAddress;
import org.apache.kafka.common.Uuid;

/// Objects with every field in use.
public final class Samples {
    public static final String URL = "s3://memory/test";
    public static final Location HERE = new Location(URL, ObjectKey.directory(new Uuid(1, 2), 3));
    static final Location ELSEWHERE = new Location("file:///source", ObjectKey.directory(new Uuid(4, 5), 3));

    private Samples() {}

    /// It covers ten offsets.
    public static RemoteSegment segment(Location location, long index) {
        return new RemoteSegment(
                location,
                10 * index,
                2,
                7,
                -index,
                10 * index + 10,
                300,
                90,
                1_000 + index,
                2_000 + index,
                1,
                RemoteSegment.NONE);
    }

    public static ObjectAddress address(Location location, long id, ObjectKey.Kind kind) {
        return new ObjectAddress(location.url(), new ObjectKey(location.directory(), 0, 2, 7, id, kind).toString());
    }

    /// Adds `count` segments at `location`.
    public static Manifest extended(Manifest start, Location location, int count, int pageSegments) {
        Manifest manifest = start;
        for (int i = 0; i < count; i++) {
            int index = manifest.segments().size();
            manifest =
                    manifest.append(segment(location, index), LeaderEpochHistory.EMPTY.begin(index / 2, 10L * index));
            if (manifest.canFillPage(pageSegments)) {
                manifest = manifest.fillPage(address(location, index, ObjectKey.Kind.PAGE), pageSegments);
            }
        }
        return manifest;
    }
}
