package io.chronik.server.metrics;

import io.chronik.server.metrics.NodeMetrics.Scrape;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/// Builds one scrape at a time, because its samples can take a good part of the heap. Callers that have waited
/// together share the next one, and a slow client keeps only its compressed text. Thread-safe.
final class SharedScrapes {
    private final AtomicLong arrivals = new AtomicLong();

    /// Guarded by `this`: the latest text, and how many callers had arrived when it was begun.
    private byte[] compressed = new byte[0];

    private long servedArrivals;

    /// The result is never older than this call.
    Scrape take(Scrape source) {
        byte[] text = textFor(arrivals.incrementAndGet(), source);
        return out -> {
            try (var in = new InflaterInputStream(new ByteArrayInputStream(text))) {
                in.transferTo(out);
            }
        };
    }

    private synchronized byte[] textFor(long arrival, Scrape source) {
        if (arrival <= servedArrivals) return compressed;
        long arrived = arrivals.get();
        var bytes = new ByteArrayOutputStream();
        try (var deflater = new Deflater(Deflater.BEST_SPEED);
                var out = new BufferedOutputStream(new DeflaterOutputStream(bytes, deflater))) {
            source.writeTo(out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        compressed = bytes.toByteArray();
        servedArrivals = arrived;
        return compressed;
    }
}
