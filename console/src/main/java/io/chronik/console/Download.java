package io.chronik.console;

import io.chronik.admin.Failure;
import io.chronik.admin.record.FoundRecord;
import io.chronik.server.http.HttpServer.Body;
import io.chronik.server.http.HttpServer.Content;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/// Sends whole records in parts. Each part is read into [ResponseBuffers] during a turn of [ScanScheduler] and sent
/// after the turn, so
/// the speed of the client affects nobody else.
final class Download implements Body {
    private static final int PART_BYTES = 1 << 20;

    /// Once the status has been sent, giving up would break the download off.
    private static final Duration MAX_WAIT_WHILE_SENDING = Duration.ofSeconds(50);

    private final ScanScheduler scans;
    private final ResponseBuffers spools;
    private final Call call;
    private final List<RecordPosition> spots;
    private final ExportFormat format;
    private final TopicAccess logs;
    private Body part = _ -> {};
    private int next;

    Download(ScanScheduler scans, ResponseBuffers spools, Call call, List<RecordPosition> spots, ExportFormat format) {
        this.scans = scans;
        this.spools = spools;
        this.call = call;
        this.spots = spots;
        this.format = format;
        this.logs = TopicAccess.of(call);
    }

    /// Reads the first part, so that an error still gets its status.
    Content content(Duration maxWait) {
        readPart(maxWait);
        return new Content(200, format.type(), false, Map.of(), this);
    }

    @Override
    public void writeTo(OutputStream out) throws IOException {
        format.begin(out);
        part.writeTo(out);
        while (next < spots.size()) {
            part.release();
            try {
                readPart(MAX_WAIT_WHILE_SENDING);
            } catch (Failure | Refusal e) {
                throw new IOException(e);
            }
            part.writeTo(out);
        }
    }

    @Override
    public void release() {
        part.release();
    }

    private void readPart(Duration maxWait) {
        if (spots.isEmpty()) return;
        // One step finds a record at a known offset, so the scan needs no budget for further steps.
        try (ScanScheduler.Scan scan = scans.begin(maxWait, Duration.ZERO, 0)) {
            part = spools.store(out -> {
                long bytes = 0;
                do {
                    bytes += copy(spots.get(next++), scan, out);
                } while (next < spots.size() && bytes < PART_BYTES && !scan.isSliceOver());
            });
        }
    }

    /// Returns an upper estimate of the size of the record.
    private long copy(RecordPosition spot, ScanScheduler.Scan scan, OutputStream out) throws IOException {
        FoundRecord found = call.onWire(wire -> logs.whole(wire, spot, scan)).orElse(null);
        if (found == null && format == ExportFormat.SINGLE)
            throw new Refusal(
                    404, "there is no record at this offset: it is deleted, yet to come, or the end of a transaction");
        if (found == null) return 0;
        format.write(logs.topic().name(), found, out);
        return found.heapBytes();
    }
}
