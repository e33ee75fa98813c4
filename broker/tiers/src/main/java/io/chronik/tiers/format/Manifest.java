package io.chronik.tiers.format;

import io.chronik.log.epoch.LeaderEpochHistory;
import io.chronik.metadata.tier.ObjectAddress;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.RandomAccess;
import java.util.function.ToLongFunction;

/// The segments of a partition's copy, in offset order and without overlap. There can be gaps between them. The older
/// ones are in pages, which are objects of their own and are shared by successive manifests. Immutable.
///
/// A manifest can list segments below the start offset of its `RemoteLog`. Their objects may have been deleted.
///
/// @param tail the segments after the last page
public record Manifest(List<Page> pages, List<RemoteSegment> tail, LeaderEpochHistory epochs) {
    public static final int PAGE_SEGMENTS = 1024;
    public static final Manifest EMPTY = new Manifest(List.of(), List.of(), LeaderEpochHistory.EMPTY);

    /// @param address has the URL of its store
    public record Page(ObjectAddress address, List<RemoteSegment> segments) {
        public Page {
            segments = List.copyOf(segments);
            ObjectEnvelope.require(!segments.isEmpty(), "a page is empty");
            requireOrder(0, segments);
        }

        long endOffset() {
            return segments.getLast().endOffset();
        }
    }

    public Manifest {
        pages = List.copyOf(pages);
        tail = List.copyOf(tail);
        long offset = 0;
        for (Page page : pages) {
            ObjectEnvelope.require(
                    page.segments.size() == pages.getFirst().segments.size(), "its pages differ in size");
            requireOrder(offset, page.segments.subList(0, 1));
            offset = page.endOffset();
        }
        requireOrder(offset, tail);
    }

    /// A view of all segments, with access by index in constant time.
    public List<RemoteSegment> segments() {
        return new Segments(pages, tail);
    }

    /// A view of the segments that end above `offset`.
    public List<RemoteSegment> segmentsFrom(long offset) {
        List<RemoteSegment> all = segments();
        return all.subList(firstAbove(all, RemoteSegment::endOffset, offset), all.size());
    }

    /// Adds a segment to the tail. `added` are the leader epochs of its offsets.
    public Manifest append(RemoteSegment segment, LeaderEpochHistory added) {
        List<RemoteSegment> longer = new ArrayList<>(tail);
        longer.add(segment);
        LeaderEpochHistory history = epochs;
        for (LeaderEpochHistory.Start start : added.starts())
            history = history.begin(start.epoch(), start.startOffset());
        return new Manifest(pages, longer, history);
    }

    /// `pageSegments` is the size of a first page. Further pages have the size of the first.
    public boolean canFillPage(int pageSegments) {
        return tail.size() >= pageSize(pages, pageSegments);
    }

    /// Moves the start of the tail to a new last page, which the caller must write to `address`.
    public Manifest fillPage(ObjectAddress address, int pageSegments) {
        int size = pageSize(pages, pageSegments);
        List<Page> more = new ArrayList<>(pages);
        more.add(new Page(address, tail.subList(0, size)));
        return new Manifest(more, tail.subList(size, tail.size()), epochs);
    }

    /// Drops the pages, and the segments of the tail, that end at or below `startOffset`.
    public Manifest from(long startOffset) {
        return new Manifest(
                pages.subList(firstAbove(pages, Page::endOffset, startOffset), pages.size()),
                tail.subList(firstAbove(tail, RemoteSegment::endOffset, startOffset), tail.size()),
                epochs.from(startOffset));
    }

    /// Drops the segments that end above `endOffset`, for others with the same batches. The epochs stay.
    public Manifest before(long endOffset) {
        int pageCount = firstAbove(pages, Page::endOffset, endOffset);
        List<RemoteSegment> rest = pageCount < pages.size() ? pages.get(pageCount).segments : tail;
        return new Manifest(
                pages.subList(0, pageCount),
                rest.subList(0, firstAbove(rest, RemoteSegment::endOffset, endOffset)),
                epochs);
    }

    @Override
    public String toString() {
        return "Manifest[pages=" + pages.size() + ", tail=" + tail.size() + "]";
    }

    /// The index of the first element whose `endOffset` is above `offset`, or the size of the list.
    static <T> int firstAbove(List<T> sorted, ToLongFunction<T> endOffset, long offset) {
        int low = 0;
        int high = sorted.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (endOffset.applyAsLong(sorted.get(middle)) > offset) high = middle;
            else low = middle + 1;
        }
        return low;
    }

    private static int pageSize(List<Page> pages, int ifNone) {
        return pages.isEmpty() ? ifNone : pages.getFirst().segments.size();
    }

    private static void requireOrder(long fromOffset, List<RemoteSegment> segments) {
        long offset = fromOffset;
        for (RemoteSegment segment : segments) {
            ObjectEnvelope.require(segment.baseOffset() >= offset, "segments overlap");
            offset = segment.endOffset();
        }
    }

    private static final class Segments extends AbstractList<RemoteSegment> implements RandomAccess {
        private final List<Page> pages;
        private final List<RemoteSegment> tail;
        private final int pageSize;

        Segments(List<Page> pages, List<RemoteSegment> tail) {
            this.pages = pages;
            this.tail = tail;
            this.pageSize = pageSize(pages, 0);
        }

        @Override
        public RemoteSegment get(int index) {
            int paged = pages.size() * pageSize;
            return index < paged
                    ? pages.get(index / pageSize).segments().get(index % pageSize)
                    : tail.get(index - paged);
        }

        @Override
        public int size() {
            return pages.size() * pageSize + tail.size();
        }
    }
}
