package io.chronik.console.records;

import io.chronik.admin.record.FoundRecord;
import io.chronik.http.ResponseBuffers;
import io.chronik.http.protocol.HttpError;
import io.chronik.http.protocol.Response;
import io.chronik.protocol.Failure;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/// Sends complete records in parts. Each part is read into a buffer during a turn of the [ScanScheduler] and sent
/// after the turn, so a slow client delays nobody else.
final class Download implements Response.Body {
    private static final int PART_BYTES = 1 << 20;

    /// Longer than the first wait: once the status has been sent, giving up would abort the download.
    private static final Duration MAX_WAIT_WHILE_SENDING = Duration.ofSeconds(50);

    private final ScanScheduler scans;
    private final ResponseBuffers buffers;
    private final TopicLeaders topic;
    private final List<RecordPosition> positions;
    private final ExportFormat format;
    private Response.Body part = _ -> {};
    private int next;

    Download(
            ScanScheduler scans,
            ResponseBuffers buffers,
            TopicLeaders topic,
            List<RecordPosition> positions,
            ExportFormat format) {
        this.scans = scans;
        this.buffers = buffers;
        this.topic = topic;
        this.positions = positions;
        this.format = format;
    }

    /// Reads the first part now, so that an error can still set the status.
    Response response(Duration maxWait) {
        readPart(maxWait);
        return new Response(200, format.type(), false, Map.of(), this);
    }

    @Override
    public void writeTo(OutputStream out) throws IOException {
        format.begin(out);
        part.writeTo(out);
        while (next < positions.size()) {
            part.release();
            try {
                readPart(MAX_WAIT_WHILE_SENDING);
            } catch (Failure | HttpError e) {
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
        if (positions.isEmpty()) return;
        // One step finds a record at a known offset, so the scan needs no budget for further steps.
        try (ScanScheduler.Scan scan = scans.begin(maxWait, Duration.ZERO, 0)) {
            part = buffers.store(out -> {
                long bytes = 0;
                do {
                    bytes += copy(positions.get(next++), scan, out);
                } while (next < positions.size() && bytes < PART_BYTES && !scan.isSliceOver());
            });
        }
    }

    /// Returns an upper estimate of the size of the record.
    private long copy(RecordPosition position, ScanScheduler.Scan scan, OutputStream out) throws IOException {
        FoundRecord found = topic.read(position, scan).orElse(null);
        if (found == null && format == ExportFormat.SINGLE)
            throw new HttpError(
                    404,
                    "there is no record at this offset: it was deleted, has not been written yet, or is a transaction"
                            + " marker");
        if (found == null) return 0;
        format.write(topic.description().name(), found, out);
        return found.heapBytes();
    }
}
