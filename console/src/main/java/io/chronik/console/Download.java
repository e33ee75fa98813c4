package io.chronik.console;

import io.chronik.admin.Failure;
import io.chronik.admin.record.Found;
import io.chronik.server.http.AdminHttp.Content;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Whole records on their way to a visitor, lot by lot. A lot is read in a turn of [Scans] and sent after it, so that
/// a slow visitor keeps nobody from searching. Only the turns bound memory, so a large lot is sent within its turn.
final class Download {
    private static final int LOT_BYTES = 1 << 20;
    private static final int LARGE_BYTES = 2 * LOT_BYTES;

    private final Scans scans;
    private final Call call;
    private final List<Spot> spots;
    private final Export format;
    private final TopicLogs logs;
    private final List<Found> lot = new ArrayList<>();
    private int next;

    Download(Scans scans, Call call, List<Spot> spots, Export format) {
        this.scans = scans;
        this.call = call;
        this.spots = spots;
        this.format = format;
        this.logs = TopicLogs.of(call);
    }

    /// The first lot is read here, so that what is wrong has a status.
    Content content() {
        try (var _ = scans.begin(Duration.ZERO)) {
            if (readLot() > LARGE_BYTES) {
                lot.clear();
                next = 0;
            } else if (lot.isEmpty() && format == Export.SINGLE) {
                throw new Refusal(
                        404,
                        "there is no record at this offset: it is deleted, yet to come, or the end of a transaction");
            }
        }
        return new Content(200, format.type(), false, Map.of(), this::send);
    }

    private void send(OutputStream out) throws IOException {
        format.begin(out);
        sendLot(out);
        while (next < spots.size()) {
            try (var _ = scans.begin(Duration.ZERO)) {
                if (readLot() > LARGE_BYTES) sendLot(out);
            } catch (Failure | Refusal e) {
                throw new IOException(e);
            }
            sendLot(out);
        }
    }

    /// Gives its bytes.
    private long readLot() {
        long bytes = 0;
        while (next < spots.size() && bytes < LOT_BYTES) {
            Spot spot = spots.get(next++);
            Found found = call.onWire(wire -> logs.whole(wire, spot)).orElse(null);
            if (found == null) continue;
            lot.add(found);
            bytes += found.bytes();
        }
        return bytes;
    }

    private void sendLot(OutputStream out) throws IOException {
        for (Found found : lot) format.write(logs.topic().name(), found, out);
        lot.clear();
    }
}
