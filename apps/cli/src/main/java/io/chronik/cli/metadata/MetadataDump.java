package io.chronik.cli.metadata;

import io.chronik.cli.segment.SegmentFileScanner;
import io.chronik.commands.client.BaseCommand;
import io.chronik.metadata.codec.CommandCodec;
import io.chronik.metadata.codec.MalformedCommand;
import io.chronik.protocol.Failure;
import io.chronik.protocol.Json;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.ControlRecordUtils;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.Utils;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `chronik metadata dump`. It only reads files. On a running node, the last records may be missing or incomplete,
/// so stop the node or copy the directory first for a consistent view.
@Command(
        name = "dump",
        description = {
            "Print the metadata snapshots and log, one JSON object per record.",
            "Changes no files. Exits with 1 if it finds corruption."
        },
        footer = {
            "",
            "Examples:",
            "  chronik metadata dump chronik-data",
            "  chronik metadata dump chronik-data | jq -c 'select(.command.type == \"SetPartitionLeader\")'",
        })
final class MetadataDump extends BaseCommand {
    private static final String LOG = "metadata/__cluster_metadata-0";
    private static final String SEGMENT = "[0-9]{20}\\.log";

    @Parameters(paramLabel = "DIR", description = "A node's data directory, or the metadata log directory inside it.")
    private Path directory = Path.of("");

    @Override
    public Integer call() {
        PrintWriter out = spec.commandLine().getOut();
        try {
            boolean intact = true;
            for (Path file : files()) {
                intact &= dump(file, out);
            }
            out.flush();
            return intact ? 0 : 1;
        } catch (IOException e) {
            throw new Failure("cannot read " + directory + ": " + e.getMessage(), e);
        }
    }

    /// Snapshots before segments, each in the order of their offsets.
    private List<Path> files() throws IOException {
        Path inside = directory.resolve(LOG);
        Path log = Files.isDirectory(inside) ? inside : directory;
        try (Stream<Path> all = Files.list(log)) {
            List<Path> files = all.sorted().toList();
            List<Path> found = Stream.concat(
                            files.stream().filter(file -> isNamed(file, ".checkpoint")),
                            files.stream()
                                    .filter(file ->
                                            file.getFileName().toString().matches(SEGMENT)))
                    .toList();
            if (found.isEmpty()) {
                throw new Failure("no metadata log found in " + log + "; pass a node's data directory");
            }
            return found;
        } catch (NoSuchFileException e) {
            throw new Failure("directory " + directory + " does not exist", e);
        } catch (NotDirectoryException e) {
            throw new Failure(directory + " is not a directory", e);
        }
    }

    private static boolean isNamed(Path file, String ending) {
        return file.getFileName().toString().endsWith(ending);
    }

    private static boolean dump(Path path, PrintWriter out) throws IOException {
        String name = path.getFileName().toString();
        boolean intact = true;
        try (FileChannel file = FileChannel.open(path)) {
            // A snapshot numbers its records from 0. A segment starts at the offset in its file name.
            long base = name.endsWith(".log") ? Long.parseLong(name.substring(0, name.indexOf('.'))) : 0;
            SegmentFileScanner scanner = new SegmentFileScanner(file, base);
            for (Optional<SegmentFileScanner.Finding> next = scanner.next(); next.isPresent(); next = scanner.next()) {
                switch (next.get()) {
                    case SegmentFileScanner.Intact found -> intact &= batch(name, found.batch(), out);
                    case SegmentFileScanner.Damage(long position, String reason) -> {
                        intact = false;
                        Map<String, Object> line = new LinkedHashMap<>();
                        line.put("file", name);
                        line.put("position", position);
                        line.put("damage", reason);
                        out.println(Json.line(line));
                    }
                    case SegmentFileScanner.ZeroTail _, SegmentFileScanner.Unfinished _ -> {}
                }
            }
        }
        return intact;
    }

    private static boolean batch(String file, RecordBatch batch, PrintWriter out) {
        boolean intact = true;
        for (Record record : batch) {
            Map<String, Object> head = new LinkedHashMap<>();
            head.put("file", file);
            head.put("offset", record.offset());
            head.put("epoch", batch.partitionLeaderEpoch());
            head.put("timestamp", record.timestamp());
            if (batch.isControlBatch()) {
                ControlRecordType type = ControlRecordType.parse(record.key());
                head.put("control", type.name());
                head.put("data", control(type, record));
                out.println(Json.line(head));
                continue;
            }
            byte[] bytes = bytes(record.value());
            try {
                String command = CommandCodec.text(CommandCodec.decode(bytes));
                String line = Json.line(head);
                out.println(line.substring(0, line.length() - 1) + ",\"command\":" + command + "}");
            } catch (MalformedCommand e) {
                intact = false;
                head.put("damage", String.valueOf(e.getMessage()));
                out.println(Json.line(head));
            }
        }
        return intact;
    }

    private static byte[] bytes(ByteBuffer value) {
        return Utils.toArray(value);
    }

    /// Decodes one of Raft's own control records.
    private static String control(ControlRecordType type, Record record) {
        return switch (type) {
            case LEADER_CHANGE ->
                ControlRecordUtils.deserializeLeaderChangeMessage(record).toString();
            case SNAPSHOT_HEADER ->
                ControlRecordUtils.deserializeSnapshotHeaderRecord(record).toString();
            case SNAPSHOT_FOOTER ->
                ControlRecordUtils.deserializeSnapshotFooterRecord(record).toString();
            case KRAFT_VERSION ->
                ControlRecordUtils.deserializeKRaftVersionRecord(record).toString();
            case KRAFT_VOTERS ->
                ControlRecordUtils.deserializeVotersRecord(record).toString();
            case ABORT, COMMIT, UNKNOWN -> "";
        };
    }
}
