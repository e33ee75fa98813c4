package io.chronik.search.index;

import io.chronik.admin.scan.PartitionRange;
import io.chronik.protocol.Failure;
import io.chronik.search.mapping.Analyzers;
import io.chronik.search.mapping.FieldKind;
import io.chronik.search.mapping.FieldQueries;
import io.chronik.search.mapping.Mapping;
import io.chronik.search.mapping.WithoutMarkers;
import io.chronik.search.protocol.IndexSpec;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.lucene.analysis.Analyzer;
import org.apache.lucene.document.SortedNumericDocValuesField;
import org.apache.lucene.index.ConcurrentMergeScheduler;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.FilterDirectoryReader;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.index.IndexableField;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.LogByteSizeMergePolicy;
import org.apache.lucene.index.MergePolicy;
import org.apache.lucene.index.ReaderManager;
import org.apache.lucene.index.SegmentReader;
import org.apache.lucene.index.Term;
import org.apache.lucene.index.TieredMergePolicy;
import org.apache.lucene.search.BooleanClause;
import org.apache.lucene.search.BooleanQuery;
import org.apache.lucene.util.IOUtils;

/// The open Lucene index of one topic. One thread changes it, and any thread may read or refresh it.
final class IndexStore implements Closeable {
    private static final double SMALL_SEGMENT_MB = 2;
    private static final double LARGE_SEGMENT_MB = 2_048;

    /// A merge builds the graph of its vectors on the heap.
    private static final double GRAPH_BYTES_PER_VECTOR = 500;

    private final Path path;
    private final IndexRoom room;
    private final CheckedDirectory directory;
    private final IndexWriter writer;
    private final ReaderManager readers;
    private final PreviousIndex previous;
    private final Set<String> segmentsToErase = ConcurrentHashMap.newKeySet();
    private final ErasureSchedule erasure = new ErasureSchedule();
    private final boolean isCompacted;
    private Checkpoint committed;
    private volatile boolean hasHiddenDeletes;

    private IndexStore(
            Path path,
            IndexRoom room,
            CheckedDirectory directory,
            IndexWriter writer,
            Checkpoint committed,
            PreviousIndex previous)
            throws IOException {
        this.path = path;
        this.room = room;
        this.previous = previous;
        this.directory = directory;
        this.writer = writer;
        this.committed = committed;
        isCompacted = committed.spec().isCompacted();
        limitSegments(LARGE_SEGMENT_MB);
        readers = new ReaderManager(new WithoutMarkers(DirectoryReader.open(writer, true, false)));
    }

    /// Continues the index in `path` if it can, and else starts an empty one.
    static IndexStore open(Path path, IndexSpec spec, String model, IndexRoom room) throws IOException {
        CheckedDirectory directory = new CheckedDirectory(path);
        IndexWriter writer = null;
        var previous = new PreviousIndex();
        try {
            Checkpoint checkpoint = ClosedIndexFiles.recover(directory, spec, model, previous);
            writer = new IndexWriter(directory, config(spec));
            return new IndexStore(path, room, directory, writer, checkpoint, previous);
        } catch (IOException | RuntimeException e) {
            IOUtils.closeWhileHandlingException(previous, writer, directory);
            throw e;
        }
    }

    private static IndexWriterConfig config(IndexSpec spec) {
        var merges = new ConcurrentMergeScheduler();
        merges.setMaxMergesAndThreads(6, 1);
        return new IndexWriterConfig(Analyzers.named(spec.analyzer()))
                .setCodec(new IndexCodec())
                .setMergeScheduler(merges)
                // Opening a merged segment reads all of it, which the merge's thread should do instead of a refresh.
                .setMergedSegmentWarmer(_ -> {})
                .setCommitOnClose(false)
                // A search would wait for these merges.
                .setMaxFullFlushMergeWaitMillis(0);
    }

    private static MergePolicy mergePolicy(boolean isCompacted, double largeSegmentMb) {
        if (isCompacted)
            return new TieredMergePolicy().setFloorSegmentMB(SMALL_SEGMENT_MB).setMaxMergedSegmentMB(largeSegmentMb);
        // Merging only neighbours keeps the log's order: retention drops whole segments, and time ranges skip blocks.
        var inOrder = new LogByteSizeMergePolicy();
        inOrder.setMinMergeMB(SMALL_SEGMENT_MB);
        inOrder.setMaxMergeMB(largeSegmentMb);
        return inOrder;
    }

    /// @param bytes the heap for new documents
    /// @param mergeBytes the heap for a merge of vectors
    void limitMemory(long bytes, long mergeBytes, int dimensions) {
        writer.getConfig().setRAMBufferSizeMB(bytes / 1e6);
        double segmentMb = dimensions == 0
                ? LARGE_SEGMENT_MB
                : mergeBytes / GRAPH_BYTES_PER_VECTOR * (Float.BYTES * dimensions + 50) / 1e6;
        limitSegments(Math.min(LARGE_SEGMENT_MB, segmentMb));
    }

    private void limitSegments(double largeSegmentMb) {
        double segmentMb = Math.min(largeSegmentMb, (double) room.granted().segmentBytes() / (1 << 20));
        MergePolicy usual = mergePolicy(committed.spec().isCompacted(), segmentMb);
        writer.getConfig()
                .setMergePolicy(new ErasingMergePolicy(new FittingMergePolicy(usual, room, path), segmentsToErase));
    }

    IndexRoom room() {
        return room;
    }

    PreviousIndex previous() {
        return previous;
    }

    CheckedDirectory directory() {
        return directory;
    }

    Checkpoint committed() {
        return committed;
    }

    Analyzer analyzer() {
        return writer.getAnalyzer();
    }

    void add(List<IndexableField> document) throws IOException {
        requireRoom();
        writer.addDocument(document);
    }

    void replace(Term identity, List<IndexableField> document) throws IOException {
        requireRoom();
        writer.updateDocument(identity, document);
        hasHiddenDeletes = true;
    }

    /// Unlike Lucene's own exception, a [Failure] leaves the index open for searches and for retention.
    private void requireRoom() {
        if (writer.getPendingNumDocs() >= IndexWriter.MAX_DOCS)
            throw new Failure("The index is full: it can have " + IndexWriter.MAX_DOCS
                    + " records. Shorten the topic's retention.");
    }

    /// Deletes the documents of the range, except those with the offsets `kept`.
    void delete(PartitionRange range, long... kept) throws IOException {
        if (range.isEmpty()) return;
        var query = new BooleanQuery.Builder()
                .add(
                        FieldQueries.range(FieldKind.LONG, Mapping.PARTITION, range.partition(), range.partition()),
                        BooleanClause.Occur.FILTER)
                .add(
                        FieldQueries.range(FieldKind.LONG, Mapping.OFFSET, range.start(), range.end() - 1),
                        BooleanClause.Occur.FILTER);
        if (kept.length > 0) {
            query.add(
                    SortedNumericDocValuesField.newSlowSetQuery(FieldKind.LONG.luceneName(Mapping.OFFSET), kept),
                    BooleanClause.Occur.MUST_NOT);
        }
        writer.deleteDocuments(query.build());
        hasHiddenDeletes = true;
    }

    /// Does nothing if nothing has changed. Returns whether it committed.
    boolean commit(Checkpoint checkpoint) throws IOException {
        if (checkpoint.equals(committed) && !writer.hasUncommittedChanges()) return false;
        // Deletions were resolved by reading these files.
        directory.requireAllUnchanged();
        writer.setLiveCommitData(checkpoint.commitData().entrySet());
        writer.commit();
        committed = checkpoint;
        return true;
    }

    /// Starts to rewrite the segments that had deleted documents at the last refresh, if that is due. Their files are
    /// removed by the first commit and refresh after that.
    void eraseDeleted(long nowMs) throws IOException {
        Set<String> names = new HashSet<>();
        long bytes = 0;
        DirectoryReader reader = acquire();
        try {
            for (LeafReaderContext leaf : FilterDirectoryReader.unwrap(reader).leaves()) {
                if (!(leaf.reader() instanceof SegmentReader segment) || !segment.hasDeletions()) continue;
                names.add(segment.getSegmentName());
                bytes += segment.getSegmentInfo().sizeInBytes();
            }
        } finally {
            reader.decRef();
        }
        segmentsToErase.retainAll(names);
        if (erasure.isDue(bytes, nowMs)) segmentsToErase.addAll(names);
        // Also starts the merges that have had no room.
        writer.maybeMerge();
    }

    /// Makes all changes visible to later readers.
    void refresh() throws IOException {
        hasHiddenDeletes = false;
        directory.verifyAnew();
        readers.maybeRefreshBlocking();
    }

    /// Whether [#documents] may be wrong until the next refresh.
    boolean hasHiddenDeletes() {
        return hasHiddenDeletes;
    }

    long documents() throws IOException {
        if (!isCompacted) return writer.getDocStats().numDocs;
        // The writer counts markers too.
        DirectoryReader reader = acquire();
        try {
            return reader.numDocs();
        } finally {
            reader.decRef();
        }
    }

    /// The caller must call `decRef`. The reader stays valid when the store is closed.
    DirectoryReader acquire() throws IOException {
        return readers.acquire();
    }

    /// Discards what has not been committed.
    @Override
    public void close() {
        IOUtils.closeWhileHandlingException(previous, readers, writer, directory);
        room.onMerging(path, 0);
    }
}
