package io.chronik.sql.table;

import static java.util.Objects.requireNonNull;

import io.chronik.admin.scan.PartitionRange;
import io.chronik.admin.scan.RecordKeys;
import io.chronik.admin.scan.ScannedTopic;
import io.chronik.protocol.Failure;
import io.chronik.schemas.DataType;
import io.chronik.sql.message.SqlStats;
import io.chronik.sql.table.columns.ScanColumn;
import io.chronik.sql.table.columns.SqlTypes;
import io.chronik.sql.table.columns.TopicShape;
import io.chronik.sql.table.scan.LogReads;
import io.chronik.sql.table.scan.ProblemCounter;
import io.chronik.sql.table.scan.SampledTopic;
import io.chronik.sql.table.scan.ScanCounters;
import io.chronik.sql.table.scan.ScanFunction;
import io.chronik.sql.table.scan.ScanLayout;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Plans the scans of one topic for one query, and adds up what they report.
final class LogTable implements TopicTable {
    private static final int MAX_COLUMN_NOTES = 5;
    private static final Set<String> FIXED_NAMES =
            TableColumn.FIXED.stream().map(TableColumn::name).collect(Collectors.toUnmodifiableSet());

    private final ScannedTopic topic;
    private final TableContext context;
    private final LogReads reads;
    private final Set<String> copyNotes = new ConcurrentSkipListSet<>();

    /// What the SQL texts of this run read from the log.
    private final List<PartitionRange> scanned = new ArrayList<>();

    private int comparedRevision;
    private boolean avoidsCopies;
    private volatile boolean isPartlySurveyed;
    private volatile @Nullable SampledTopic sampled;
    private volatile @Nullable ScanLayout layout;
    private volatile ScanCounters counters = new ScanCounters();

    LogTable(ScannedTopic topic, TableContext context) {
        this.topic = topic;
        this.context = context;
        reads = context.reads();
    }

    @Override
    public ScannedTopic topic() {
        return topic;
    }

    @Override
    public List<TableColumn> columns() {
        if (sampled == null) sample(_ -> true);
        return describe(layout().table().all());
    }

    @Override
    public Map<String, String> columnsByField() {
        Map<String, String> names = new TreeMap<>();
        for (ScanColumn column : scanColumns())
            names.putIfAbsent(column.member().name(), column.name());
        return names;
    }

    @Override
    public void sampleOnly(List<Integer> partitions) {
        sampled = open(List.of(), partitions);
        restart();
    }

    @Override
    public String select(ScanBounds bounds, Predicate<String> isMentioned) {
        SampledTopic sample = sample(bounds.partitions());
        return union(sample, within(sample, bounds), mentioned(isMentioned), isMentioned);
    }

    /// A key can be in several partitions, for example after partitions were added. Offsets decide within a partition,
    /// and timestamps between the last records of the partitions. So only a lower bound on time can be used: the
    /// offsets from its first record on include every record that could beat one within the bound.
    @Override
    public String selectLatest(ScanBounds bounds, Predicate<String> isMentioned) {
        SampledTopic sample = sample(_ -> true);
        List<PartitionRange> ranges = new ArrayList<>();
        long firstMs = bounds.timestamps().first();
        for (PartitionRange range : sample.ranges()) {
            if (range.isEmpty()) continue;
            OptionalLong first = firstMs <= 0
                    ? OptionalLong.of(range.start())
                    : reads.call(source -> source.firstAtOrAfter(topic, range.partition(), firstMs));
            first.stream().mapToObj(range::from).filter(rest -> !rest.isEmpty()).forEach(ranges::add);
        }
        List<ScanColumn> needed = new ArrayList<>(mentioned(isMentioned.or(Set.of("_key", "_timestamp")::contains)));
        needed.add(ScanColumn.TOMBSTONE);
        String last = "SELECT * FROM (" + union(sample, ranges, needed, isMentioned) + ") WHERE _key IS NOT NULL"
                + " QUALIFY row_number() OVER (PARTITION BY _key, _partition ORDER BY _offset DESC) = 1";
        if (ranges.size() > 1) {
            last = "SELECT * FROM (" + last + ") QUALIFY row_number() OVER" + " (PARTITION BY _key ORDER BY "
                    + RecordKeys.precedenceInSql("_partition") + ") = 1";
        }
        return "SELECT * EXCLUDE (_tombstone) FROM (" + last + ") WHERE NOT _tombstone";
    }

    @Override
    public String selectForCopy(PartitionRange range) {
        SampledTopic sample = sample(partition -> partition == range.partition());
        List<ScanColumn> all = new ArrayList<>(mentioned(_ -> true));
        all.add(ScanColumn.TOMBSTONE);
        // A fetch at the log's end would fail.
        return scan(sample, range.isEmpty() ? List.of() : List.of(range), all, false);
    }

    @Override
    public DecodingCounts counts() {
        ScanCounters now = counters;
        List<String> notes = new ArrayList<>();
        now.undecodable
                .first()
                .ifPresent(first -> notes.add("The value at " + position(first)
                        + " is the first that cannot be decoded: " + first.reason() + "."));
        Map<String, Long> mismatched = new TreeMap<>();
        now.mismatches().forEach((column, counter) -> {
            if (counter.count() > 0) mismatched.put(column, counter.count());
            if (mismatched.size() > MAX_COLUMN_NOTES) return;
            counter.first()
                    .ifPresent(
                            first -> notes.add("Values of the column " + column + " that do not fit " + first.reason()
                                    + " are NULL; the first is at " + position(first) + ". Read them from _value."));
        });
        copyNotes.stream().limit(notes.isEmpty() ? MAX_COLUMN_NOTES : 0).forEach(notes::add);
        notes.addAll(columnNotes());
        return new DecodingCounts(now.undecodable.count(), now.unreadable.count(), mismatched, notes);
    }

    /// Whether JSON that the query has read has a fraction which a double would round.
    boolean hasReadLongFraction() {
        return scanColumns().stream()
                .anyMatch(column -> SqlTypes.transport(column.type()) == SqlTypes.Transport.VARCHAR
                        && counters.beyondDoubleColumns.contains(column.name()));
    }

    /// The next run reads only the log. Returns false if this one has used no copy.
    boolean avoidCopies() {
        boolean hasUsed = counters.copiedRecords.get() > 0;
        avoidsCopies = true;
        return hasUsed;
    }

    /// Why the columns may not be what the user expects.
    List<String> columnNotes() {
        ScanLayout now = layout;
        if (now == null) return new ArrayList<>();
        List<String> notes = new ArrayList<>();
        List<String> mixed = now.mentioned(now.table()).stream()
                .filter(column -> SqlTypes.contains(column.type(), DataType.Scalar.MIXED))
                .map(ScanColumn::name)
                .toList();
        if (!mixed.isEmpty() && context.isQuery())
            notes.add("Values of different types are text in " + topic.name() + " (" + listed(mixed)
                    + "), and compare as text. TRY_CAST(column AS DOUBLE) reads the numbers among them.");
        if (now.table().lacksFields())
            notes.add("Some fields are not columns, because there are more than " + TopicShape.MAX_COLUMNS
                    + " or their names are too long. Name such a field in the query, or read it from _value.");
        if (isPartlySurveyed)
            notes.add("Only the oldest and the newest records of " + topic.name() + " were searched for columns. A"
                    + " query that reads the others, or that selects them by _offset or _timestamp, finds theirs too.");
        return notes;
    }

    private static String listed(List<String> names) {
        return String.join(", ", names.subList(0, Math.min(names.size(), MAX_COLUMN_NOTES)))
                + (names.size() > MAX_COLUMN_NOTES ? " and others" : "");
    }

    @Override
    public ColumnFacts facts() {
        return new ColumnFacts(
                layout().table().has(ScanColumn.Origin.FIELD),
                layout().table().lacksFields(),
                List.copyOf(counters.beyondDoubleColumns),
                requireNonNull(sampled).bases(),
                Optional.of(true),
                requireNonNull(sampled)
                        .subjectsDigest()
                        .map(digest -> new ColumnFacts.Schemas(
                                digest, requireNonNull(sampled).lookups())));
    }

    ScanCounters counters() {
        return counters;
    }

    /// Empty if the query has not used the topic.
    Optional<SqlStats.Topic> stats(List<String> otherNotes) {
        SampledTopic sample = sampled;
        if (sample == null) return Optional.empty();
        SortedMap<Integer, Long> ends = new TreeMap<>();
        sample.ranges().forEach(range -> ends.put(range.partition(), range.end()));
        DecodingCounts counts = counts();
        long mismatched = counts.mismatchedValues().values().stream()
                .mapToLong(Long::longValue)
                .sum();
        return Optional.of(new SqlStats.Topic(
                topic.name(),
                ends,
                counts.undecodableRecords(),
                mismatched,
                Stream.of(context.cut().doubt(topic).stream().toList(), counts.notes(), otherNotes)
                        .flatMap(List::stream)
                        .toList(),
                Optional.of(counts.unreadableRecords()).filter(count -> count > 0)));
    }

    /// Takes in the records that did not fit, and returns whether the SQL texts now need other columns.
    boolean isOutdated() {
        SampledTopic sample = sampled;
        if (sample == null) return false;
        sample.learn(layout().takeMisfits());
        if (sample.revision() == comparedRevision) return false;
        if (!layout().isEquivalentTo(sample.shape())) return true;
        comparedRevision = sample.revision();
        return false;
    }

    /// Takes in what earlier queries have found in the records that this one reads.
    void recall() {
        SampledTopic sample = sampled;
        if (sample != null && hasTypedUse()) sample.recall(scanned);
    }

    /// Takes in the records that the query covers, and returns false if there are more than `maxBytes`.
    boolean surveyScanned(long maxBytes) {
        SampledTopic sample = sampled;
        return sample == null || !hasTypedUse() || sample.survey(List.copyOf(scanned), maxBytes, context.threads());
    }

    /// Takes in the whole topic, up to `maxBytes`, and its latest schema if the query names a field that it lacks.
    void surveyAll(long maxBytes, boolean lacksField) {
        SampledTopic sample = sampled;
        if (sample == null) return;
        isPartlySurveyed = !sample.survey(sample.ranges(), maxBytes, context.threads());
        if (lacksField
                && sample.shape().schemas().stream()
                        .anyMatch(schema -> schema.id().isPresent())) sample.declareLatestSchema();
    }

    void onPartlySurveyed() {
        isPartlySurveyed = true;
    }

    private boolean hasTypedUse() {
        // No column has the empty name, so only a star mentions it.
        return layout().isMentioned("") || !FIXED_NAMES.containsAll(context.names());
    }

    /// Empty if the query has not used the topic. Any thread: the layout is set after the sample.
    List<ScanColumn> scanColumns() {
        ScanLayout now = layout;
        return sampled == null || now == null ? List.of() : now.table().all();
    }

    /// Prepares another run of the query, with the columns that are now known.
    void restart() {
        SampledTopic sample = sampled;
        if (sample != null) {
            layout = new ScanLayout(sample.shape(), context::isNamed);
            comparedRevision = sample.revision();
        }
        counters = new ScanCounters();
        scanned.clear();
        copyNotes.clear();
    }

    /// Prepares a run that begins at the logs' current start offsets.
    void reopen() {
        sampled = null;
        restart();
    }

    private ScanLayout layout() {
        return requireNonNull(layout);
    }

    /// All partitions are sampled, so that the columns do not depend on the conditions. But a partition that is
    /// unavailable is left out if the first call does not need it.
    private SampledTopic sample(IntPredicate isNeeded) {
        SampledTopic sample = sampled;
        List<Integer> needed =
                topic.partitions().stream().filter(isNeeded::test).toList();
        if (sample == null) {
            try {
                sample = open(List.of(), topic.partitions());
            } catch (Failure e) {
                if (needed.size() == topic.partitionCount()) throw e;
                sample = open(List.of(), needed);
            }
            sampled = sample;
            restart();
        }
        Set<Integer> missing = new TreeSet<>(needed);
        sample.ranges().forEach(range -> missing.remove(range.partition()));
        if (!missing.isEmpty()) sample = open(sample.ranges(), missing);
        sampled = sample;
        return sample;
    }

    private SampledTopic open(List<PartitionRange> fixed, Collection<Integer> partitions) {
        boolean keepsRecords = context.cut().fix(topic);
        List<PartitionRange> ranges = new ArrayList<>(fixed);
        if (!partitions.isEmpty()) ranges.addAll(reads.call(source -> source.ranges(topic, partitions)));
        ranges.sort(Comparator.comparingInt(PartitionRange::partition));
        return new SampledTopic(
                reads,
                topic,
                List.copyOf(ranges),
                context::isNamed,
                wanted -> keepsRecords ? context.copies().logs(topic, wanted) : List.of());
    }

    private List<PartitionRange> within(SampledTopic sample, ScanBounds bounds) {
        ScanBounds.Interval offsets = bounds.offsets();
        ScanBounds.Interval times = bounds.timestamps();
        if (offsets.isEmpty() || times.isEmpty()) return List.of();
        long end = offsets.last() == Long.MAX_VALUE ? Long.MAX_VALUE : offsets.last() + 1;
        List<PartitionRange> ranges = sample.ranges().stream()
                .filter(range -> bounds.partitions().test(range.partition()))
                .map(range -> range.from(offsets.first()).before(end))
                .filter(range -> !range.isEmpty())
                .toList();
        if (ranges.isEmpty() || times.equals(ScanBounds.Interval.ALL)) return ranges;
        return reads.call(source -> source.between(topic, ranges, times.first(), times.last()));
    }

    private List<ScanColumn> mentioned(Predicate<String> isMentioned) {
        layout().onUse(isMentioned);
        return layout().table().all().stream()
                .filter(column -> column.origin() == ScanColumn.Origin.PARTITION
                        || column.origin() == ScanColumn.Origin.OFFSET
                        || isMentioned.test(column.name()))
                .toList();
    }

    private String union(
            SampledTopic sample, List<PartitionRange> ranges, List<ScanColumn> needed, Predicate<String> isMentioned) {
        StringJoiner sql = new StringJoiner(" UNION ALL ");
        List<PartitionRange> copied = new ArrayList<>();
        if (sample.mayUseSchemas() && !ranges.isEmpty() && !avoidsCopies) {
            // A copy may have been written after transactions ended that are open for this query.
            List<PartitionRange> stable = ranges.stream()
                    .map(range -> range.before(reads.call(source -> source.stableOffset(topic, range.partition()))))
                    .filter(range -> !range.isEmpty())
                    .toList();
            var use = new TableCopies.Use(
                    describe(needed),
                    isMentioned,
                    layout().table().has(ScanColumn.Origin.FIELD),
                    facts -> readsAlike(sample, facts));
            List<TableCopies.Replacement> replacements = context.copies().replace(topic, stable, use);
            if (replacements.isEmpty() && use.hasFields())
                replacements = context.copies().replaceFromIceberg(topic, stable, icebergUse(sample, needed));
            for (TableCopies.Replacement replacement : replacements) {
                sql.add("(" + replacement.sql() + ")");
                for (TableCopies.Part part : replacement.parts()) {
                    copied.add(part.range());
                    count(part, needed);
                }
            }
        }
        List<PartitionRange> rest = PartitionRange.without(ranges, copied);
        if (!rest.isEmpty() || copied.isEmpty()) sql.add(scan(sample, rest, needed, true));
        return sql.toString();
    }

    /// An older copy does not say what it relied on, so it serves only a topic that shows no schemas.
    private static boolean readsAlike(SampledTopic sample, ColumnFacts facts) {
        return facts.schemas()
                .map(schemas -> schemas.lookups().stream().allMatch(sample::isCurrent))
                .orElseGet(() -> facts.bases().isEmpty() && sample.lookups().isEmpty());
    }

    private IcebergUse icebergUse(SampledTopic sample, List<ScanColumn> needed) {
        List<String> known = ScanColumn.fieldNames(layout().table().all());
        return new IcebergUse(
                needed,
                field -> (layout().isNew(field) || context.isNamed(field)) && !known.contains(field),
                (schemas, bases) ->
                        schemas.stream().allMatch(each -> sample.fits(each.id(), each.messagePath(), layout()))
                                && (schemas.isEmpty()
                                        || (bases.equals(Set.copyOf(sample.bases()))
                                                && bases.stream().allMatch(sample::isCurrent))),
                sample::isCurrent);
    }

    private void count(TableCopies.Part part, List<ScanColumn> needed) {
        counters.copiedRecords.addAndGet(part.records());
        DecodingCounts counts = part.counts();
        boolean isNew = counters.undecodable.addTotal(part.range(), counts.undecodableRecords());
        if (needed.stream().anyMatch(ScanColumn::isTyped))
            isNew |= counters.unreadable.addTotal(part.range(), counts.unreadableRecords());
        for (ScanColumn column : needed) {
            if (part.beyondDoubleColumns().contains(column.name())) counters.beyondDoubleColumns.add(column.name());
            Long mismatched = counts.mismatchedValues().get(column.name());
            if (mismatched != null) isNew |= counters.mismatches(column.name()).addTotal(part.range(), mismatched);
        }
        if (isNew) copyNotes.addAll(counts.notes());
    }

    private String scan(SampledTopic sample, List<PartitionRange> ranges, List<ScanColumn> needed, boolean isSplit) {
        scanned.addAll(ranges);
        return context.function().select(new ScanFunction.Scan(sample, ranges, needed, layout(), isSplit, counters));
    }

    private static List<TableColumn> describe(List<ScanColumn> columns) {
        return columns.stream()
                .map(column -> new TableColumn(column.name(), column.sqlType()))
                .toList();
    }

    private String position(ProblemCounter.Problem problem) {
        return "offset " + problem.offset() + " of " + topic.name() + "-" + problem.partition();
    }
}
