package io.chronik.tiers.backup.point;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.codec.CommandCodec;
import io.chronik.metadata.codec.MalformedCommand;
import io.chronik.tiers.backup.point.BackupPoint.Secrets;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.Inflater;
import java.util.zip.InflaterInputStream;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/// The body of a backup point, inside its [BackupEnvelope]:
///
///     plainSize int32 | plain (deflated) | protection int8 | if encrypted: salt | keyCheck | secret (AES-GCM)
///     plain:    clusterId utf | generation int64 | index int64 | timeMs int64 | topics | commands
///     topics:   count int32 | (id 2 x int64 | partitions int32 | completeMs int64 ...) ...
///     commands: count int32 | (size int32 | command as in the metadata log) ...
///     secret:   commands
///
/// The [PointDetails] follow the deflated stream inside `plain`, where earlier releases do not look.
/// The cipher also authenticates `plain`, so with a key nothing in a point can be altered unnoticed.
final class PointCodec {
    private static final int MAGIC = 0x43484250; // CHBP
    private static final byte NO_SECRETS = 0;
    private static final byte OMITTED = 1;
    private static final byte ENCRYPTED = 2;

    private PointCodec() {}

    /// @param random must be cryptographically strong
    static byte[] encode(BackupPoint point, @Nullable BackupKey key, RandomGenerator random) {
        SplitImage split = SplitImage.of(point.image());
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(body)) {
            byte[] plain = plain(point, split.plain());
            out.writeInt(plain.length);
            out.write(plain);
            if (key == null) {
                out.writeByte(split.secret().isEmpty() ? NO_SECRETS : OMITTED);
            } else {
                byte[] salt = new byte[BackupKey.SALT_BYTES];
                random.nextBytes(salt);
                out.writeByte(ENCRYPTED);
                out.write(salt);
                out.write(key.check(salt));
                out.write(encrypt(split.secret(), plain, key.cipher(Cipher.ENCRYPT_MODE, salt)));
            }
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException("encoding in memory cannot fail", e);
        }
        return BackupEnvelope.wrap(MAGIC, body.toByteArray());
    }

    private static byte[] plain(BackupPoint point, List<Command> commands) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(new BufferedOutputStream(new DeflaterOutputStream(bytes)))) {
            out.writeUTF(point.clusterId());
            out.writeLong(point.generation());
            out.writeLong(point.image().appliedIndex());
            out.writeLong(point.timeMs());
            out.writeInt(point.completeMs().size());
            for (Map.Entry<Uuid, List<Long>> topic : point.completeMs().entrySet()) {
                out.writeLong(topic.getKey().getMostSignificantBits());
                out.writeLong(topic.getKey().getLeastSignificantBits());
                out.writeInt(topic.getValue().size());
                for (long completeMs : topic.getValue()) out.writeLong(completeMs);
            }
            write(commands, out);
        }
        if (!point.details().equals(PointDetails.NONE)) point.details().write(new DataOutputStream(bytes));
        return bytes.toByteArray();
    }

    private static byte[] encrypt(List<Command> commands, byte[] plain, Cipher cipher)
            throws IOException, GeneralSecurityException {
        ByteArrayOutputStream secret = new ByteArrayOutputStream();
        write(commands, new DataOutputStream(secret));
        cipher.updateAAD(plain);
        return cipher.doFinal(secret.toByteArray());
    }

    private static void write(List<Command> commands, DataOutputStream out) throws IOException {
        out.writeInt(commands.size());
        for (Command command : commands) {
            byte[] encoded = CommandCodec.encode(command);
            out.writeInt(encoded.length);
            out.write(encoded);
        }
    }

    /// @param name of the object, for error messages
    static BackupPoint decode(byte[] bytes, @Nullable BackupKey key, String name) {
        ByteBuffer in = BackupEnvelope.unwrap(MAGIC, bytes, name);
        try {
            byte[] plain = take(in, in.getInt());
            byte protection = in.get();
            if (key == null) return read(plain, List.of(), withoutKey(protection));
            if (protection != ENCRYPTED) {
                throw new BackupFailure(name + " was written without a key, so the key cannot authenticate it. If"
                        + " the cluster had no chronik.backup.key.file, repeat this without the key.");
            }
            return read(plain, decrypt(in, plain, key, name), Secrets.INCLUDED);
        } catch (AEADBadTagException e) {
            throw BackupEnvelope.damaged(name, "the key is right, but the content was altered after it was written");
        } catch (MalformedCommand e) {
            throw new BackupFailure(
                    name + " has metadata that this release cannot read (" + e.getMessage()
                            + "); use the release that wrote it, or a newer one",
                    e);
        } catch (IOException | GeneralSecurityException | BufferUnderflowException e) {
            throw BackupEnvelope.damaged(name, "its content is malformed (" + e + ")");
        }
    }

    private static Secrets withoutKey(byte protection) throws IOException {
        return switch (protection) {
            case NO_SECRETS -> Secrets.NONE;
            case OMITTED -> Secrets.OMITTED;
            case ENCRYPTED -> Secrets.LOCKED;
            default -> throw new IOException("unknown protection " + protection);
        };
    }

    private static List<Command> decrypt(ByteBuffer in, byte[] plain, BackupKey key, String name)
            throws IOException, GeneralSecurityException {
        byte[] salt = take(in, BackupKey.SALT_BYTES);
        if (!MessageDigest.isEqual(take(in, BackupKey.CHECK_BYTES), key.check(salt))) {
            throw new BackupFailure("wrong backup key: " + name + " was written with another key. Use the file that"
                    + " chronik.backup.key.file named in the cluster that made the backup.");
        }
        Cipher cipher = key.cipher(Cipher.DECRYPT_MODE, salt);
        cipher.updateAAD(plain);
        return commands(new DataInputStream(new ByteArrayInputStream(cipher.doFinal(take(in, in.remaining())))));
    }

    private static BackupPoint read(byte[] plain, List<Command> secret, Secrets secrets) throws IOException {
        try (Inflater inflater = new Inflater();
                DataInputStream in = new DataInputStream(
                        new BufferedInputStream(new InflaterInputStream(new ByteArrayInputStream(plain), inflater)))) {
            String clusterId = in.readUTF();
            long generation = in.readLong();
            long index = in.readLong();
            long timeMs = in.readLong();
            Map<Uuid, List<Long>> completeMs = new TreeMap<>();
            for (int topics = in.readInt(); topics > 0; topics--) {
                Uuid id = new Uuid(in.readLong(), in.readLong());
                List<Long> ofTopic = new ArrayList<>();
                for (int partitions = in.readInt(); partitions > 0; partitions--) ofTopic.add(in.readLong());
                completeMs.put(id, List.copyOf(ofTopic));
            }
            ClusterImage image = apply(apply(ClusterImage.EMPTY, commands(in)), secret);
            int end = (int) inflater.getBytesRead();
            PointDetails details =
                    PointDetails.read(new DataInputStream(new ByteArrayInputStream(plain, end, plain.length - end)));
            return new BackupPoint(clusterId, generation, timeMs, image.at(index), completeMs, secrets, details);
        }
    }

    private static List<Command> commands(DataInputStream in) throws IOException {
        List<Command> commands = new ArrayList<>();
        for (int count = in.readInt(); count > 0; count--) {
            int size = in.readInt();
            byte[] encoded = in.readNBytes(Math.max(size, 0));
            if (encoded.length != size) throw new EOFException("a command is truncated");
            commands.add(CommandCodec.decode(encoded));
        }
        if (in.read() >= 0) throw new IOException("bytes follow the last command");
        return commands;
    }

    /// The commands come from outside, so one that does not fit is bad input and not a bug.
    private static ClusterImage apply(ClusterImage start, List<Command> commands) throws IOException {
        ClusterImage image = start;
        try {
            for (Command command : commands) image = image.apply(command);
        } catch (RuntimeException e) {
            throw new IOException("the metadata is inconsistent: " + e.getMessage(), e);
        }
        return image;
    }

    private static byte[] take(ByteBuffer in, int size) throws EOFException {
        if (size < 0 || size > in.remaining()) throw new EOFException("a part is truncated");
        byte[] part = new byte[size];
        in.get(part);
        return part;
    }
}
