package io.chronik.tiers.format;

import io.chronik.log.epoch.LeaderEpochHistory;
import io.chronik.metadata.tier.ObjectAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/// The bytes of manifests and pages, inside their [ObjectEnvelope].
///
///     page:     segments
///     manifest: count int32 | (url string | key string)* | segments | count int32 | (epoch int32 | startOffset int64)*
///     segments: count int32 | (url string | directory string)* | count int32
///               | (location int32 | baseOffset int64 | leaderEpoch int32 | generation int64 | id int64
///                 | endOffset int64 | dataBytes int32 | indexBytes int32 | maxTimestamp int64 | newestMs int64
///                 | abortedFrom int64 | openFrom int64)*
///     string:   length int32 | UTF-8
///
/// The URL of the store that holds the object is written as the empty string, so a store can be moved or copied.
public final class ManifestCodec {
    private static final int SEGMENT_BYTES = 80;
    private static final int EPOCH_BYTES = Integer.BYTES + Long.BYTES;
    private static final int TWO_COUNTS = 2 * Integer.BYTES;

    private ManifestCodec() {}

    /// A manifest object, whose pages have yet to be read.
    public record Root(
            ObjectAddress address, List<ObjectAddress> pages, List<RemoteSegment> tail, LeaderEpochHistory epochs) {
        /// `read` are the pages at [#pages()].
        public Manifest with(List<Manifest.Page> read) {
            try {
                return new Manifest(read, tail, epochs);
            } catch (IllegalArgumentException invalid) {
                throw ObjectEnvelope.MANIFEST.damaged(address, String.valueOf(invalid.getMessage()));
            }
        }
    }

    /// Encodes the manifest for the store at `url`.
    public static byte[] encode(Manifest manifest, String url) {
        List<LeaderEpochHistory.Start> starts = manifest.epochs().starts();
        int size = TWO_COUNTS + maxBytes(manifest.tail()) + starts.size() * EPOCH_BYTES;
        for (Manifest.Page page : manifest.pages())
            size += maxBytes(page.address().url()) + maxBytes(page.address().key());
        ByteBuffer out =
                ObjectEnvelope.MANIFEST.begin(size).putInt(manifest.pages().size());
        for (Manifest.Page page : manifest.pages()) {
            writeUrl(out, page.address().url(), url);
            write(out, page.address().key());
        }
        write(out, manifest.tail(), url);
        out.putInt(starts.size());
        for (LeaderEpochHistory.Start start : starts) out.putInt(start.epoch()).putLong(start.startOffset());
        return ObjectEnvelope.end(out);
    }

    public static byte[] encode(Manifest.Page page) {
        ByteBuffer out = ObjectEnvelope.PAGE.begin(maxBytes(page.segments()));
        write(out, page.segments(), page.address().url());
        return ObjectEnvelope.end(out);
    }

    /// `address` is where the bytes were read, with the URL of that store.
    public static Root decodeRoot(byte[] bytes, ObjectAddress address) {
        return ObjectEnvelope.MANIFEST.decode(bytes, address, in -> {
            List<ObjectAddress> pages = new ArrayList<>();
            for (int left = ObjectEnvelope.count(in, TWO_COUNTS); left > 0; left--) {
                ObjectAddress page = new ObjectAddress(readUrl(in, address.url()), readString(in));
                ObjectEnvelope.require(ObjectKey.parse(page.key()).isPresent(), "the key of a page is malformed");
                pages.add(page);
            }
            return new Root(address, List.copyOf(pages), readSegments(in, address.url()), readEpochs(in));
        });
    }

    /// `address` is where the bytes were read, with the URL of that store.
    public static Manifest.Page decodePage(byte[] bytes, ObjectAddress address) {
        return ObjectEnvelope.PAGE.decode(
                bytes, address, in -> new Manifest.Page(address, readSegments(in, address.url())));
    }

    private static List<Location> locations(List<RemoteSegment> segments) {
        return segments.stream().map(RemoteSegment::location).distinct().toList();
    }

    private static int maxBytes(List<RemoteSegment> segments) {
        int size = TWO_COUNTS + segments.size() * SEGMENT_BYTES;
        for (Location location : locations(segments)) size += maxBytes(location.url()) + maxBytes(location.directory());
        return size;
    }

    private static int maxBytes(String text) {
        return Integer.BYTES + 3 * text.length();
    }

    private static void write(ByteBuffer out, List<RemoteSegment> segments, String url) {
        List<Location> locations = locations(segments);
        out.putInt(locations.size());
        for (Location location : locations) {
            writeUrl(out, location.url(), url);
            write(out, location.directory());
        }
        out.putInt(segments.size());
        for (RemoteSegment segment : segments) {
            out.putInt(locations.indexOf(segment.location())).putLong(segment.baseOffset());
            out.putInt(segment.leaderEpoch()).putLong(segment.generation()).putLong(segment.id());
            out.putLong(segment.endOffset()).putInt(segment.dataBytes()).putInt(segment.indexBytes());
            out.putLong(segment.maxTimestamp()).putLong(segment.newestMs());
            out.putLong(segment.abortedFrom()).putLong(segment.openFrom());
        }
    }

    private static void writeUrl(ByteBuffer out, String url, String holder) {
        write(out, url.equals(holder) ? "" : url);
    }

    private static void write(ByteBuffer out, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        out.putInt(bytes.length).put(bytes);
    }

    private static List<RemoteSegment> readSegments(ByteBuffer in, String url) {
        List<Location> locations = new ArrayList<>();
        for (int left = ObjectEnvelope.count(in, TWO_COUNTS); left > 0; left--) {
            Location location = new Location(readUrl(in, url), readString(in));
            ObjectKey sample = new ObjectKey(location.directory(), 0, 0, 0, 0, ObjectKey.Kind.SEGMENT);
            ObjectEnvelope.require(ObjectKey.parse(sample.toString()).isPresent(), "a directory is malformed");
            locations.add(location);
        }
        List<RemoteSegment> segments = new ArrayList<>();
        for (int left = ObjectEnvelope.count(in, SEGMENT_BYTES); left > 0; left--) {
            int location = in.getInt();
            ObjectEnvelope.require(location >= 0 && location < locations.size(), "a segment has no location");
            segments.add(new RemoteSegment(
                    locations.get(location),
                    in.getLong(),
                    in.getInt(),
                    in.getLong(),
                    in.getLong(),
                    in.getLong(),
                    in.getInt(),
                    in.getInt(),
                    in.getLong(),
                    in.getLong(),
                    in.getLong(),
                    in.getLong()));
        }
        return List.copyOf(segments);
    }

    private static LeaderEpochHistory readEpochs(ByteBuffer in) {
        List<LeaderEpochHistory.Start> starts = new ArrayList<>();
        LeaderEpochHistory.Start previous = new LeaderEpochHistory.Start(-1, -1);
        for (int left = ObjectEnvelope.count(in, EPOCH_BYTES); left > 0; left--) {
            LeaderEpochHistory.Start start = new LeaderEpochHistory.Start(in.getInt(), in.getLong());
            ObjectEnvelope.require(
                    start.epoch() > previous.epoch() && start.startOffset() > previous.startOffset(),
                    "its leader epochs are out of order");
            starts.add(start);
            previous = start;
        }
        return new LeaderEpochHistory(starts);
    }

    private static String readUrl(ByteBuffer in, String holder) {
        String url = readString(in);
        return url.isEmpty() ? holder : url;
    }

    private static String readString(ByteBuffer in) {
        byte[] bytes = new byte[ObjectEnvelope.count(in, 1)];
        in.get(bytes);
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
