package io.chronik.metadata.codec;

import io.chronik.metadata.TierCommand;
import io.chronik.metadata.tier.ClusterRestore;
import io.chronik.metadata.tier.ObjectAddress;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.metadata.tier.StoreClaim;
import io.chronik.metadata.tier.TopicOrigin;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/// The fields of each [TierCommand] on disk.
final class TierFormat {
    private TierFormat() {}

    static void write(FieldWriter out, TierCommand command) {
        switch (command) {
            case TierCommand.SetRemoteLog(Uuid topicId, int partition, RemoteLog log) -> {
                out.uuid("topicId", topicId);
                out.number("partition", partition);
                write(out, log);
            }
            case TierCommand.SetStoreClaim(StoreClaim claim) -> {
                out.string("url", claim.url());
                out.number("generation", claim.generation());
                out.uuid("token", claim.token());
                out.uuid("previousToken", claim.previousToken());
            }
            case TierCommand.SetClusterRestore(ClusterRestore restore) -> write(out, restore);
            case TierCommand.SetTopicOrigin(Uuid topicId, TopicOrigin origin) -> {
                out.uuid("topicId", topicId);
                write(out, origin);
            }
        }
    }

    private static void write(FieldWriter out, RemoteLog log) {
        out.number("logVersion", log.version());
        out.string("mode", log.mode().name());
        out.number("startOffset", log.startOffset());
        out.number("endOffset", log.endOffset());
        out.number("lastEpoch", log.lastEpoch());
        out.number("sizeBytes", log.sizeBytes());
        out.number("newestMs", log.newestMs());
        log.manifest().ifPresent(manifest -> {
            out.string("manifestUrl", manifest.url());
            out.string("manifestKey", manifest.key());
        });
        out.objects("open", log.open(), TierFormat::writeOpen);
        out.flag("cut", log.cut());
        out.flag("compacted", log.compacted());
        out.number("copiedMs", log.copiedMs());
    }

    private static void writeOpen(FieldWriter out, RemoteLog.OpenTransaction open) {
        out.number("producerId", open.producerId());
        out.number("producerEpoch", open.producerEpoch());
        out.number("firstOffset", open.firstOffset());
    }

    private static void write(FieldWriter out, ClusterRestore restore) {
        out.string("url", restore.url());
        out.string("pointKey", restore.pointKey());
        out.string("sourceClusterId", restore.sourceClusterId());
        out.number("recoveryPointMs", restore.recoveryPointMs());
        out.number("startedMs", restore.startedMs());
        out.flag("wasProtected", restore.wasProtected());
        out.flag("complete", restore.isComplete());
        out.strings("notes", restore.notes());
    }

    private static void write(FieldWriter out, TopicOrigin origin) {
        out.string("url", origin.url());
        out.string("name", origin.name());
        out.number("pointMs", origin.pointMs());
        out.number("restoredMs", origin.restoredMs());
        out.objects("partitions", origin.partitions(), (fields, range) -> {
            fields.number("startOffset", range.startOffset());
            fields.number("endOffset", range.endOffset());
            fields.number("completeMs", range.completeMs());
            fields.objects("cut", range.cut(), TierFormat::writeOpen);
        });
        out.strings("notes", origin.notes());
        origin.sourceIds().ifPresent(ids -> out.objects("sources", ids, (fields, id) -> fields.uuid("topicId", id)));
    }

    /// Null if `type` belongs to another family.
    static @Nullable TierCommand read(String type, FieldReader in) {
        return switch (type) {
            case "SetRemoteLog" -> new TierCommand.SetRemoteLog(in.uuid("topicId"), in.int32("partition"), log(in));
            case "SetStoreClaim" ->
                new TierCommand.SetStoreClaim(new StoreClaim(
                        in.string("url"), in.number("generation"), in.uuid("token"), in.uuid("previousToken")));
            case "SetClusterRestore" -> new TierCommand.SetClusterRestore(restore(in));
            case "SetTopicOrigin" -> new TierCommand.SetTopicOrigin(in.uuid("topicId"), origin(in));
            default -> null;
        };
    }

    private static RemoteLog log(FieldReader in) {
        return new RemoteLog(
                in.number("logVersion"),
                mode(in.string("mode")),
                in.number("startOffset"),
                in.number("endOffset"),
                in.int32("lastEpoch"),
                in.number("sizeBytes"),
                in.number("newestMs"),
                in.has("manifestKey")
                        ? Optional.of(new ObjectAddress(in.string("manifestUrl"), in.string("manifestKey")))
                        : Optional.empty(),
                in.objects("open", TierFormat::open),
                in.flag("cut"),
                in.flag("compacted"),
                in.number("copiedMs"));
    }

    private static RemoteLog.OpenTransaction open(FieldReader in) {
        int epoch = in.int32("producerEpoch");
        if (epoch != (short) epoch) throw new MalformedCommand("invalid producer epoch: " + epoch);
        return new RemoteLog.OpenTransaction(in.number("producerId"), (short) epoch, in.number("firstOffset"));
    }

    private static RemoteLog.Mode mode(String name) {
        for (RemoteLog.Mode known : RemoteLog.Mode.values()) {
            if (known.name().equals(name)) return known;
        }
        throw new MalformedCommand("unknown mode of a remote log: " + name);
    }

    private static ClusterRestore restore(FieldReader in) {
        return new ClusterRestore(
                in.string("url"),
                in.string("pointKey"),
                in.string("sourceClusterId"),
                in.number("recoveryPointMs"),
                in.number("startedMs"),
                in.flag("wasProtected"),
                in.flag("complete"),
                in.strings("notes"));
    }

    private static TopicOrigin origin(FieldReader in) {
        return new TopicOrigin(
                in.string("url"),
                in.string("name"),
                in.number("pointMs"),
                in.number("restoredMs"),
                in.objects(
                        "partitions",
                        range -> new TopicOrigin.Range(
                                range.number("startOffset"),
                                range.number("endOffset"),
                                range.number("completeMs"),
                                range.objects("cut", TierFormat::open))),
                in.strings("notes"),
                in.has("sources")
                        ? Optional.of(in.objects("sources", source -> source.uuid("topicId")))
                        : Optional.empty());
    }
}
