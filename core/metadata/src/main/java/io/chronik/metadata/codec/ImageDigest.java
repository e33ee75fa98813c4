package io.chronik.metadata.codec;

import io.chronik.base.Digests;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.ImageSnapshot;
import java.security.MessageDigest;
import java.util.HexFormat;

/// A fingerprint of an image. Nodes that have applied the same index have the same digest.
public final class ImageDigest {
    private ImageDigest() {}

    /// SHA-256 in hex of the snapshot's lines; the index itself is not part of it. Costs about a snapshot.
    public static String of(ClusterImage image) {
        MessageDigest digest = Digests.sha256();
        ImageSnapshot.write(image, command -> {
            digest.update(CommandCodec.encode(command));
            digest.update((byte) '\n');
        });
        return HexFormat.of().formatHex(digest.digest());
    }
}
