package io.chronik.sql.table.scan;

import io.chronik.admin.scan.PartitionRange;
import io.chronik.admin.scan.ScannedTopic;
import io.chronik.admin.schema.LaterVersions;
import io.chronik.admin.schema.SchemaLookup;
import io.chronik.api.history.LogFacts;
import io.chronik.base.Cap;
import io.chronik.protocol.Failure;
import io.chronik.schemas.InvalidPayloadException;
import io.chronik.schemas.wire.SchemaId;
import io.chronik.sql.table.columns.TopicShape;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// A topic with fixed ends, and what one query knows about its records. That begins with a sample, which is the same
/// for the same log. One thread uses it, while any may scan.
public final class SampledTopic {
    /// A batch on the border of two pieces is read twice, so pieces are much larger than batches.
    private static final long PIECE_BYTES = 24 << 20;

    private static final Cap MAX_PIECES_PER_RANGE = Cap.of("sql.range.pieces", 1_024, 1);

    final LogReads reads;
    final ScannedTopic topic;
    final TopicSchemas schemas;
    private final List<PartitionRange> ranges;
    private final Predicate<String> isRequired;
    private final EarlierFindings earlier;
    private final TopicShape shape;
    private final TopicSampler sampler;
    private final double bytesPerOffset;
    private final List<PartitionRange> surveyed = new ArrayList<>();
    private final Set<Finding> added = new HashSet<>();
    private int revision;

    /// Blocks.
    ///
    /// @param isRequired whether the query names a field
    /// @param logs asks the leaders of partitions. Without their facts, the query shares no findings with others.
    public SampledTopic(
            LogReads reads,
            ScannedTopic topic,
            List<PartitionRange> ranges,
            Predicate<String> isRequired,
            Function<List<Integer>, List<LogFacts>> logs) {
        this.reads = reads;
        this.topic = topic;
        this.ranges = ranges;
        this.isRequired = isRequired;
        schemas = new TopicSchemas(reads, topic.name());
        shape = new TopicShape(isRequired);
        sampler = new TopicSampler(reads, topic, schemas, shape);
        sampler.sample(ranges);
        bytesPerOffset = sampler.bytesPerOffset();
        if (sampler.hasReadAll()) surveyed.addAll(ranges);
        earlier = new EarlierFindings(
                topic.id(),
                sampler.hasReadAll()
                        ? List.of()
                        : logs.apply(
                                ranges.stream().map(PartitionRange::partition).toList()));
    }

    public List<PartitionRange> ranges() {
        return ranges;
    }

    public TopicShape shape() {
        return shape;
    }

    /// Changes whenever the [#shape] may have.
    public int revision() {
        return revision;
    }

    /// If false, the principal must not see values that were decoded for others.
    public boolean mayUseSchemas() {
        return !schemas.wasDenied();
    }

    /// See [TopicSchemas#bases].
    public List<LaterVersions.Basis> bases() {
        return schemas.bases();
    }

    /// See [TopicSchemas#lookups].
    public List<SchemaLookup> lookups() {
        return schemas.lookups();
    }

    /// See [TopicSchemas#subjectsDigest].
    public Optional<String> subjectsDigest() {
        return schemas.subjectsDigest();
    }

    /// See [TopicSchemas#isCurrent(SchemaLookup)].
    public boolean isCurrent(SchemaLookup lookup) {
        return schemas.isCurrent(lookup);
    }

    /// See [TopicSchemas#isCurrent(LaterVersions.Basis)].
    public boolean isCurrent(LaterVersions.Basis basis) {
        return schemas.isCurrent(basis);
    }

    /// Whether the principal may read the schema, and it declares nothing that the layout would need. Its basis is then
    /// among the [#bases].
    public boolean fits(int schemaId, List<Integer> messagePath, ScanLayout layout) {
        try {
            return layout.fits(schemas.reader(new SchemaId.Id(schemaId), messagePath)
                            .schema())
                    && mayUseSchemas();
        } catch (InvalidPayloadException | Failure _) {
            // The scan reports it, if it meets such a record.
            return false;
        }
    }

    /// An estimate.
    double bytesPerOffset() {
        return bytesPerOffset;
    }

    /// Pieces for several threads.
    List<PartitionRange> split(PartitionRange range) {
        long pieceOffsets = 1 + (long) (PIECE_BYTES / Math.max(1, bytesPerOffset));
        long offsets = range.end() - range.start();
        long size = Math.ceilDiv(offsets, MAX_PIECES_PER_RANGE.limit(Math.max(1, Math.ceilDiv(offsets, pieceOffsets))));
        List<PartitionRange> pieces = new ArrayList<>();
        for (PartitionRange rest = range; !rest.isEmpty(); rest = rest.from(rest.start() + size))
            pieces.add(rest.before(rest.start() + size));
        return pieces;
    }

    /// Adds the fields of the subject's latest schema, which no record may have yet.
    public void declareLatestSchema() {
        revision++;
        sampler.declareLatestSchema();
    }

    /// Adds what this query has found, and keeps it for later ones.
    public void learn(List<Finding> findings) {
        findings.forEach(this::add);
        if (mayUseSchemas()) earlier.add(findings);
    }

    /// Adds what earlier queries have found within these ranges.
    public void recall(List<PartitionRange> within) {
        for (Finding finding : earlier.within(within)) {
            if (finding.shape().schemas().stream().allMatch(schemas::isCurrent)) add(finding);
        }
    }

    private void add(Finding finding) {
        if (!added.add(finding)) return;
        revision++;
        shape.addAll(finding.shape());
        if (finding.isComplete()) surveyed.add(finding.range());
    }

    /// Adds every record of the ranges, or of their two ends if they have more than about `maxBytes`. Returns whether
    /// that was all of them. Blocks.
    public boolean survey(List<PartitionRange> wanted, long maxBytes, int threads) {
        double share = (double) maxBytes / Math.max(1, bytesPerOffset * (double) PartitionRange.count(wanted));
        List<PartitionRange> parts = share >= 1
                ? wanted
                : wanted.stream().flatMap(range -> ends(range, share)).toList();
        if (!PartitionRange.without(parts, surveyed).isEmpty()) recall(parts);
        learn(new TopicSurvey(this, isRequired).read(PartitionRange.without(parts, surveyed), threads));
        return share >= 1;
    }

    private static Stream<PartitionRange> ends(PartitionRange range, double share) {
        long offsets = (long) (share / 2 * (double) (range.end() - range.start()));
        return Stream.of(range.before(range.start() + offsets), range.from(range.end() - offsets));
    }
}
