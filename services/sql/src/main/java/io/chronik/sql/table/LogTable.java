package io.chronik.sql.table;

import io.chronik.admin.Failure;
import io.chronik.admin.scan.OffsetRange;
import io.chronik.admin.scan.SourceTopic;
import io.chronik.schemas.DataType;
import io.chronik.sql.message.SqlStats;
import io.chronik.sql.table.columns.ScanColumn;
import io.chronik.sql.table.scan.LogReads;
import io.chronik.sql.table.scan.ProblemCounter;
import io.chronik.sql.table.scan.SampledTopic;
import io.chronik.sql.table.scan.ScanCounters;
import io.chronik.sql.table.scan.ScanFunction;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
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
import org.jspecify.annotations.Nullable;

/// Plans the scans of one topic for one query, and adds up what they report.
final class LogTable implements TopicTable {
    private static final int MAX_COLUMN_NOTES = 5;
    private static final int MAX_TYPE_SEARCHES = 3;

    private final SourceTopic topic;
    private final LogReads reads;
    private final ScanFunction function;
    private final TableCopies copies;
    private final Set<String> searchedFields = new HashSet<>();
    private final Set<String> copyNotes = new ConcurrentSkipListSet<>();

    /// The columns that the SQL texts of this run have.
    private final Set<ScanColumn> selected = new HashSet<>();

    private boolean selectsUnknownNames;
    private volatile @Nullable SampledTopic sampled;
    private volatile List<ScanColumn> columns = List.of();
    private volatile ScanCounters counters = new ScanCounters();

    LogTable(SourceTopic topic, LogReads reads, ScanFunction function, TableCopies copies) {
        this.topic = topic;
        this.reads = reads;
        this.function = function;
        this.copies = copies;
    }

    @Override
    public SourceTopic topic() {
        return topic;
    }

    @Override
    public List<TableColumn> columns() {
        if (sampled == null) sample(_ -> true);
        return describe(columns);
    }

    @Override
    public void sampleOnly(List<Integer> partitions) {
        SampledTopic sample = open(List.of(), partitions);
        columns = sample.shape().columns();
        sampled = sample;
    }

    @Override
    public String select(ScanBounds bounds, Predicate<String> isMentioned) {
        SampledTopic sample = sample(bounds.partitions());
        return union(sample, within(sample, bounds), mentioned(isMentioned));
    }

    /// A key can be in several partitions, for example after partitions were added. Offsets decide within a partition,
    /// and timestamps between the last records of the partitions. So only a lower bound on time can be used: the
    /// offsets from its first record on include every record that could beat one within the bound.
    @Override
    public String selectLatest(ScanBounds bounds, Predicate<String> isMentioned) {
        SampledTopic sample = sample(_ -> true);
        List<OffsetRange> ranges = new ArrayList<>();
        long firstMs = bounds.timestamps().first();
        for (OffsetRange range : sample.ranges()) {
            if (range.isEmpty()) continue;
            OptionalLong first = firstMs <= 0
                    ? OptionalLong.of(range.start())
                    : reads.call(source -> source.firstAtOrAfter(topic, range.partition(), firstMs));
            first.stream().mapToObj(range::from).filter(rest -> !rest.isEmpty()).forEach(ranges::add);
        }
        List<ScanColumn> needed = new ArrayList<>(mentioned(isMentioned.or(Set.of("_key", "_timestamp")::contains)));
        needed.add(ScanColumn.TOMBSTONE);
        String last = "SELECT * FROM (" + union(sample, ranges, needed) + ") WHERE _key IS NOT NULL"
                + " QUALIFY row_number() OVER (PARTITION BY _key, _partition ORDER BY _offset DESC) = 1";
        if (ranges.size() > 1) {
            last = "SELECT * FROM (" + last + ") QUALIFY row_number() OVER"
                    + " (PARTITION BY _key ORDER BY _timestamp DESC NULLS LAST, _partition DESC) = 1";
        }
        return "SELECT * EXCLUDE (_tombstone) FROM (" + last + ") WHERE NOT _tombstone";
    }

    @Override
    public String selectForCopy(OffsetRange range) {
        SampledTopic sample = sample(partition -> partition == range.partition());
        List<ScanColumn> all = new ArrayList<>(mentioned(_ -> true));
        all.add(ScanColumn.TOMBSTONE);
        return scan(sample, List.of(range), all, false);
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
        SampledTopic sample = sampled;
        if (sample != null) sample.shape().note().ifPresent(notes::add);
        return new DecodingCounts(now.undecodable.count(), mismatched, notes);
    }

    ScanCounters counters() {
        return counters;
    }

    /// Empty if the query has not used the topic.
    Optional<SqlStats.Topic> stats() {
        SampledTopic sample = sampled;
        if (sample == null) return Optional.empty();
        SortedMap<Integer, Long> ends = new TreeMap<>();
        sample.ranges().forEach(range -> ends.put(range.partition(), range.end()));
        DecodingCounts counts = counts();
        long mismatched = counts.mismatchedValues().values().stream()
                .mapToLong(Long::longValue)
                .sum();
        return Optional.of(
                new SqlStats.Topic(topic.name(), ends, counts.undecodableRecords(), mismatched, counts.notes()));
    }

    /// Whether scans have learned something that changes the SQL texts.
    boolean isOutdated() {
        SampledTopic sample = sampled;
        if (sample == null) return false;
        Set<ScanColumn> now = new HashSet<>(sample.shape().columns());
        return !now.containsAll(selected) || (selectsUnknownNames && now.size() > columns.size());
    }

    /// Returns whether the columns have changed.
    boolean search(String field) {
        SampledTopic sample = sampled;
        if (sample == null || !searchedFields.add(field.toLowerCase(Locale.ROOT))) return false;
        sample.search(field);
        return !sample.shape().columns().equals(columns);
    }

    /// Searches for values of the selected columns that were always null. Returns whether the columns have changed.
    boolean searchTypes() {
        List<String> untyped = columns.stream()
                .filter(column -> column.type() == DataType.Scalar.UNKNOWN && selected.contains(column))
                .limit(MAX_TYPE_SEARCHES)
                .map(column -> column.member().name())
                .toList();
        boolean isChanged = false;
        for (String field : untyped) isChanged |= search(field);
        return isChanged;
    }

    /// Prepares another run of the query.
    void restart() {
        SampledTopic sample = sampled;
        if (sample != null) columns = sample.shape().columns();
        counters = new ScanCounters();
        selected.clear();
        copyNotes.clear();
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
            columns = sample.shape().columns();
        }
        Set<Integer> missing = new TreeSet<>(needed);
        sample.ranges().forEach(range -> missing.remove(range.partition()));
        if (!missing.isEmpty()) sample = open(sample.ranges(), missing);
        sampled = sample;
        return sample;
    }

    private SampledTopic open(List<OffsetRange> fixed, Collection<Integer> partitions) {
        List<OffsetRange> ranges = new ArrayList<>(fixed);
        if (!partitions.isEmpty()) ranges.addAll(reads.call(source -> source.ranges(topic, partitions)));
        ranges.sort(Comparator.comparingInt(OffsetRange::partition));
        return new SampledTopic(reads, topic, List.copyOf(ranges));
    }

    private List<OffsetRange> within(SampledTopic sample, ScanBounds bounds) {
        ScanBounds.Interval offsets = bounds.offsets();
        ScanBounds.Interval times = bounds.timestamps();
        if (offsets.isEmpty() || times.isEmpty()) return List.of();
        long end = offsets.last() == Long.MAX_VALUE ? Long.MAX_VALUE : offsets.last() + 1;
        List<OffsetRange> ranges = sample.ranges().stream()
                .filter(range -> bounds.partitions().test(range.partition()))
                .map(range -> range.from(offsets.first()).before(end))
                .filter(range -> !range.isEmpty())
                .toList();
        if (ranges.isEmpty() || times.equals(ScanBounds.Interval.ALL)) return ranges;
        return reads.call(source -> source.between(topic, ranges, times.first(), times.last()));
    }

    private List<ScanColumn> mentioned(Predicate<String> isMentioned) {
        List<ScanColumn> mentioned = columns.stream()
                .filter(column -> column.origin() == ScanColumn.Origin.PARTITION
                        || column.origin() == ScanColumn.Origin.OFFSET
                        || isMentioned.test(column.name()))
                .toList();
        selected.addAll(mentioned);
        // No column has the empty name, so only a star mentions it.
        selectsUnknownNames |= isMentioned.test("");
        return mentioned;
    }

    private String union(SampledTopic sample, List<OffsetRange> ranges, List<ScanColumn> needed) {
        StringJoiner sql = new StringJoiner(" UNION ALL ");
        List<OffsetRange> copied = new ArrayList<>();
        if (sample.mayUseSchemas() && !ranges.isEmpty()) {
            for (TableCopies.Replacement replacement : copies.replace(topic, ranges, describe(needed))) {
                sql.add("(" + replacement.sql() + ")");
                for (TableCopies.Part part : replacement.parts()) {
                    copied.add(part.range());
                    count(part, needed);
                }
            }
        }
        List<OffsetRange> rest = without(ranges, copied);
        if (!rest.isEmpty() || copied.isEmpty()) sql.add(scan(sample, rest, needed, true));
        return sql.toString();
    }

    private void count(TableCopies.Part part, List<ScanColumn> needed) {
        counters.copiedRecords.addAndGet(part.records());
        DecodingCounts counts = part.counts();
        boolean isNew = counters.undecodable.addTotal(part.range(), counts.undecodableRecords());
        for (ScanColumn column : needed) {
            Long mismatched = counts.mismatchedValues().get(column.name());
            if (mismatched != null) isNew |= counters.mismatches(column.name()).addTotal(part.range(), mismatched);
        }
        if (isNew) copyNotes.addAll(counts.notes());
    }

    private String scan(SampledTopic sample, List<OffsetRange> ranges, List<ScanColumn> needed, boolean isSplit) {
        boolean hasFields = columns.stream().anyMatch(column -> column.origin() == ScanColumn.Origin.FIELD);
        return function.select(new ScanFunction.Scan(sample, ranges, needed, hasFields, isSplit, counters));
    }

    private static List<OffsetRange> without(List<OffsetRange> ranges, List<OffsetRange> holes) {
        Map<Integer, List<OffsetRange>> byPartition = holes.stream()
                .sorted(Comparator.comparingLong(OffsetRange::start))
                .collect(Collectors.groupingBy(OffsetRange::partition));
        List<OffsetRange> left = new ArrayList<>();
        for (OffsetRange range : ranges) {
            OffsetRange rest = range;
            for (OffsetRange hole : byPartition.getOrDefault(range.partition(), List.of())) {
                left.add(rest.before(hole.start()));
                rest = rest.from(hole.end());
            }
            left.add(rest);
        }
        left.removeIf(OffsetRange::isEmpty);
        return left;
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
