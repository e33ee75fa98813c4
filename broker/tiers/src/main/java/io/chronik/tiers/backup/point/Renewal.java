package io.chronik.tiers.backup.point;

import java.nio.ByteBuffer;

/// Says that a backup point was still current at a later time, so that an idle cluster writes no new points. There is
/// one such object, and it is overwritten. It is ignored unless it names the point that is being read.
/// Only a complete point is renewed.
///
///     generation int64 | index int64 | timeMs int64 | writer int32 | recoveryPointMs int64
record Renewal(PointId point, long recoveryPointMs) {
    static final String KEY = "backups/renewal";

    private static final int MAGIC = 0x43484252; // CHBR
    private static final int BODY_BYTES = 4 * Long.BYTES + Integer.BYTES;

    byte[] encode() {
        ByteBuffer body = ByteBuffer.allocate(BODY_BYTES)
                .putLong(point.generation())
                .putLong(point.index())
                .putLong(point.timeMs())
                .putInt(point.writer())
                .putLong(recoveryPointMs);
        return BackupEnvelope.wrap(MAGIC, body.array());
    }

    static Renewal decode(byte[] bytes, String name) {
        ByteBuffer in = BackupEnvelope.unwrap(MAGIC, bytes, name);
        if (in.remaining() != BODY_BYTES) throw BackupEnvelope.damaged(name, "it has " + bytes.length + " bytes");
        return new Renewal(new PointId(in.getLong(), in.getLong(), in.getLong(), in.getInt(), true), in.getLong());
    }
}
