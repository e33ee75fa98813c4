package io.chronik.sql.table.scan;

import io.chronik.admin.scan.CommittedRecords;
import io.chronik.admin.scan.PartitionRange;
import io.chronik.sql.table.columns.ScanColumn;
import io.chronik.sql.table.columns.TopicShape;
import io.chronik.sql.table.columns.ValueSchema;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;

/// The columns with which one run of a query reads a topic, and the records that did not fit them. Thread-safe.
public final class ScanLayout {
    private final TopicShape.Columns table;
    private final Predicate<String> isRequired;
    private final Set<ValueSchema> knownSchemas;
    private final Map<ValueSchema, Boolean> fittingSchemas = new ConcurrentHashMap<>();
    private final Map<Integer, Misfits> misfits = new ConcurrentHashMap<>();
    private final List<Predicate<String>> uses = new CopyOnWriteArrayList<>();

    /// Guarded by its own monitor.
    private final TopicShape shape;

    /// The misfits of one partition. Guarded by its own monitor.
    private static final class Misfits {
        TopicShape shape;
        long start = Long.MAX_VALUE;
        long end;

        Misfits(TopicShape shape) {
            this.shape = shape;
        }
    }

    /// @param known is copied
    /// @param isRequired whether the query names a field
    public ScanLayout(TopicShape known, Predicate<String> isRequired) {
        this.isRequired = isRequired;
        shape = new TopicShape(isRequired);
        shape.addAll(known);
        table = shape.columns();
        knownSchemas = Set.copyOf(shape.schemas());
    }

    public TopicShape.Columns table() {
        return table;
    }

    /// Adds a use of the topic. Call it before the query runs.
    public void onUse(Predicate<String> isMentioned) {
        uses.add(isMentioned);
    }

    /// Whether the query may use a column of this name.
    public boolean isMentioned(String column) {
        return uses.stream().anyMatch(use -> use.test(column));
    }

    /// Whether the query would use a field that is not a column.
    public boolean isNew(String field) {
        return table.lacksFields() ? isRequired.test(field) : isMentioned(field);
    }

    /// Whether the query would see the same columns with `other`.
    public boolean isEquivalentTo(TopicShape other) {
        return mentioned(other.columns()).equals(mentioned(table));
    }

    public List<ScanColumn> mentioned(TopicShape.Columns columns) {
        return columns.all().stream()
                .filter(column -> column.isTyped() && isMentioned(column.name()))
                .toList();
    }

    /// Whether a schema declares nothing that the query would see and the columns lack.
    boolean fits(ValueSchema schema) {
        return fittingSchemas.computeIfAbsent(schema, _ -> {
            if (knownSchemas.contains(schema) || schema.equals(ValueSchema.NONE)) return true;
            TopicShape with = new TopicShape(isRequired);
            synchronized (shape) {
                with.addAll(shape);
            }
            with.declare(schema);
            return isEquivalentTo(with);
        });
    }

    void onMisfit(CommittedRecords record, TypedValues json) {
        Misfits own = misfits.computeIfAbsent(record.partition(), _ -> new Misfits(new TopicShape(isRequired)));
        synchronized (own) {
            json.addTo(own.shape);
            own.start = Math.min(own.start, record.offset());
            own.end = Math.max(own.end, record.offset() + 1);
        }
    }

    /// What the scans have found since the last call.
    public List<Finding> takeMisfits() {
        List<Finding> findings = new ArrayList<>();
        misfits.forEach((partition, own) -> {
            synchronized (own) {
                if (own.start >= own.end) return;
                findings.add(new Finding(new PartitionRange(partition, own.start, own.end), false, own.shape));
                own.shape = new TopicShape(isRequired);
                own.start = Long.MAX_VALUE;
            }
        });
        return findings;
    }
}
