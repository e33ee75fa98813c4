package io.chronik.registry.cluster;

import static io.chronik.admin.carrier.RegistryCodec.readBytes;
import static io.chronik.admin.carrier.RegistryCodec.readString;
import static io.chronik.admin.carrier.RegistryCodec.writeBytes;
import static io.chronik.admin.carrier.RegistryCodec.writeString;

import io.chronik.admin.carrier.RegistryCodec;
import io.chronik.api.authorization.Caller;
import io.chronik.api.authorization.Permission;
import io.chronik.api.authorization.ResourcePermission;
import io.chronik.base.Principals;
import io.chronik.base.Tags;
import io.chronik.protocol.extension.Codec;
import io.chronik.protocol.extension.Extension;
import io.chronik.registry.cluster.PeerMessage.Decided;
import io.chronik.registry.cluster.PeerMessage.Probe;
import io.chronik.registry.cluster.PeerMessage.Read;
import io.chronik.registry.cluster.PeerMessage.Records;
import io.chronik.registry.cluster.PeerMessage.Rejected;
import io.chronik.registry.cluster.PeerMessage.Standing;
import io.chronik.registry.cluster.PeerMessage.Unknown;
import io.chronik.registry.cluster.PeerMessage.Write;
import io.chronik.registry.store.LogChunk;
import io.chronik.schemas.protocol.RegistryRequest;
import java.io.DataOutput;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/// Encodes a [PeerMessage] as a tagged field of DescribeCluster: one byte for its kind, then its components in order.
public final class PeerCodec {
    private static final byte PROBE = 0;
    private static final byte STANDING = 1;
    private static final byte READ = 2;
    private static final byte RECORDS = 3;
    private static final byte WRITE = 4;
    private static final byte DECIDED = 5;
    private static final byte REJECTED = 6;
    private static final byte UNKNOWN = 7;

    private static final Codec<PeerMessage> CODEC = new Codec.Binary<>(PeerCodec::write, PeerCodec::read);
    static final Extension<PeerMessage, PeerMessage> EXTENSION =
            new Extension<>(Tags.PEER_REGISTRY, "the schema registry", CODEC, CODEC);

    private PeerCodec() {}

    private static void write(PeerMessage message, DataOutput out) throws IOException {
        switch (message) {
            case Probe() -> out.writeByte(PROBE);
            case Standing(Uuid topicId, int followedEpoch) -> {
                out.writeByte(STANDING);
                writeString(out, topicId.toString());
                out.writeInt(followedEpoch);
            }
            case Read(Uuid topicId, long offset, boolean confirms) -> {
                out.writeByte(READ);
                writeString(out, topicId.toString());
                out.writeLong(offset);
                out.writeBoolean(confirms);
            }
            case Records(LogChunk chunk) -> {
                out.writeByte(RECORDS);
                out.writeInt(chunk.uncleanEpoch());
                out.writeLong(chunk.highWatermark());
                out.writeBoolean(chunk.isConfirmed());
                writeBytes(out, Utils.toArray(chunk.records().buffer()));
            }
            case Write(Caller caller, RegistryRequest request, int timeoutMs) -> {
                out.writeByte(WRITE);
                writeCaller(out, caller);
                RegistryCodec.writeRequest(request, out);
                out.writeInt(timeoutMs);
            }
            case Decided decided -> {
                out.writeByte(DECIDED);
                RegistryCodec.writeResponse(decided.response(), out);
                out.writeBoolean(decided.isChange());
                writeDenied(out, decided.denied());
            }
            case Rejected(int errorCode, String reason) -> {
                out.writeByte(REJECTED);
                out.writeInt(errorCode);
                writeString(out, reason);
            }
            case Unknown(String reason) -> {
                out.writeByte(UNKNOWN);
                writeString(out, reason);
            }
        }
    }

    private static PeerMessage read(ByteBuffer in) {
        byte kind = in.get();
        return switch (kind) {
            case PROBE -> new Probe();
            case STANDING -> new Standing(Uuid.fromString(readString(in)), in.getInt());
            case READ -> new Read(Uuid.fromString(readString(in)), in.getLong(), in.get() != 0);
            case RECORDS ->
                new Records(new LogChunk(
                        in.getInt(),
                        in.getLong(),
                        in.get() != 0,
                        MemoryRecords.readableRecords(ByteBuffer.wrap(readBytes(in)))));
            case WRITE -> new Write(readCaller(in), RegistryCodec.readRequest(in), in.getInt());
            case DECIDED -> new Decided(RegistryCodec.readResponse(in), in.get() != 0, readDenied(in));
            case REJECTED -> new Rejected(in.getInt(), readString(in));
            case UNKNOWN -> new Unknown(readString(in));
            default -> throw new InvalidRequestException("unknown kind of registry message: " + kind);
        };
    }

    private static void writeCaller(DataOutput out, Caller caller) throws IOException {
        writeString(out, Principals.encode(caller.principal()));
        writeString(out, caller.address().getHostAddress().split("%", 2)[0]);
        writeString(out, caller.protocol().name());
        writeString(out, caller.clientId());
        writeString(out, caller.api());
    }

    private static Caller readCaller(ByteBuffer in) {
        return new Caller(
                Principals.decode(readString(in)),
                InetAddress.ofLiteral(readString(in)),
                SecurityProtocol.forName(readString(in)),
                readString(in),
                readString(in));
    }

    private static void writeDenied(DataOutput out, @Nullable ResourcePermission denied) throws IOException {
        out.writeBoolean(denied != null);
        if (denied != null) {
            out.writeByte(denied.permission().operation().code());
            writeString(out, denied.name());
        }
    }

    private static @Nullable ResourcePermission readDenied(ByteBuffer in) {
        return in.get() == 0
                ? null
                : Permission.ofCluster(AclOperation.fromCode(in.get())).on(readString(in));
    }
}
