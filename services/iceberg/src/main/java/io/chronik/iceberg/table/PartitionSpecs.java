package io.chronik.iceberg.table;

import io.chronik.iceberg.call.PartitionFile;
import io.chronik.iceberg.columns.PartitionTerm;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.PartitionData;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.UpdatePartitionSpec;
import org.apache.iceberg.expressions.Expressions;
import org.apache.iceberg.transforms.Transforms;

/// Translates between Chronik's partitions and Iceberg's.
final class PartitionSpecs {
    private PartitionSpecs() {}

    static List<PartitionTerm> termsOf(PartitionSpec spec) {
        return spec.fields().stream()
                .map(field -> new PartitionTerm(field.transform().toString(), field.sourceId()))
                .toList();
    }

    static boolean isOwn(PartitionSpec spec) {
        return spec.fields().stream().allMatch(field -> PartitionTerm.isFieldName(field.name()));
    }

    static Optional<PartitionSpec> find(TableMetadata metadata, List<PartitionTerm> terms) {
        return Stream.concat(Stream.of(metadata.spec()), metadata.specs().stream())
                .filter(spec -> Set.copyOf(termsOf(spec)).equals(Set.copyOf(terms)))
                .findFirst();
    }

    /// Makes `terms` the partitioning of new files.
    static void update(Table table, List<PartitionTerm> terms) {
        List<PartitionTerm> current = termsOf(table.spec());
        if (Set.copyOf(current).equals(Set.copyOf(terms))) return;
        UpdatePartitionSpec update = table.updateSpec();
        for (int i = 0; i < current.size(); i++) {
            if (!terms.contains(current.get(i)))
                update.removeField(table.spec().fields().get(i).name());
        }
        for (PartitionTerm term : terms) {
            String column = table.schema().findColumnName(term.sourceId());
            if (!current.contains(term))
                update.addField(
                        term.fieldName(column), Expressions.transform(column, Transforms.fromString(term.transform())));
        }
        update.commit();
    }

    static PartitionData tuple(PartitionSpec spec, List<PartitionFile.Value> values) {
        PartitionData tuple = new PartitionData(spec.partitionType());
        for (PartitionFile.Value value : values) {
            int index = termsOf(spec).indexOf(value.term());
            value.text()
                    .ifPresent(text -> tuple.set(
                            index,
                            switch (tuple.getType(index).typeId()) {
                                case STRING -> text;
                                case LONG -> Long.valueOf(text);
                                case BOOLEAN -> Boolean.valueOf(text);
                                default -> Integer.valueOf(text);
                            }));
        }
        return tuple;
    }

    /// Equal for the files of one partition.
    static List<Optional<String>> keyOf(DataFile file) {
        List<Optional<String>> key = new ArrayList<>(List.of(Optional.of(Integer.toString(file.specId()))));
        for (int i = 0; i < file.partition().size(); i++)
            key.add(Optional.ofNullable(file.partition().get(i, Object.class)).map(String::valueOf));
        return key;
    }
}
