package io.chronik.iceberg.files;

import io.chronik.protocol.Failure;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.parquet.format.ColumnMetaData;
import org.apache.parquet.format.DateType;
import org.apache.parquet.format.DecimalType;
import org.apache.parquet.format.FileMetaData;
import org.apache.parquet.format.IntType;
import org.apache.parquet.format.JsonType;
import org.apache.parquet.format.ListType;
import org.apache.parquet.format.LogicalType;
import org.apache.parquet.format.MapType;
import org.apache.parquet.format.RowGroup;
import org.apache.parquet.format.SchemaElement;
import org.apache.parquet.format.StringType;
import org.apache.parquet.format.Util;
import org.jspecify.annotations.Nullable;

/// Reads and rewrites the footer of a local Parquet file in place. The pages stay as they are.
///
///     "PAR1" | pages and indexes | FileMetaData in Thrift | its size, int32 little-endian | "PAR1"
final class ParquetFooter {
    private static final int MAGIC = 0x50415231;
    private static final int TAIL_BYTES = 8;

    private final Path file;
    private final long start;
    private final FileMetaData metadata;

    private ParquetFooter(Path file, long start, FileMetaData metadata) {
        this.file = file;
        this.start = start;
        this.metadata = metadata;
    }

    static ParquetFooter read(Path file) {
        try (RandomAccessFile in = new RandomAccessFile(file.toFile(), "r")) {
            long end = in.length() - TAIL_BYTES;
            if (end < 0) throw new IOException("the file is truncated");
            in.seek(end);
            int sizeBytes = Integer.reverseBytes(in.readInt());
            if (in.readInt() != MAGIC || sizeBytes < 0 || sizeBytes > end)
                throw new IOException("the file is truncated, encrypted or in another format");
            byte[] footer = new byte[sizeBytes];
            in.seek(end - sizeBytes);
            in.readFully(footer);
            return new ParquetFooter(file, end - sizeBytes, Util.readFileMetaData(new ByteArrayInputStream(footer)));
        } catch (IOException e) {
            throw new Failure("cannot read the footer of a Parquet file: " + e.getMessage(), e);
        }
    }

    /// Adds a LogicalType where DuckDB writes only the deprecated ConvertedType. The format asks for both, and some
    /// readers recognize lists and maps only by the former.
    void complete() {
        for (SchemaElement element : metadata.getSchema()) {
            if (element.isSetConverted_type() && !element.isSetLogicalType())
                element.setLogicalType(logicalType(element));
        }
        write();
    }

    /// DuckDB does write the LogicalType of times and timestamps, and tables have no other types than these.
    private static @Nullable LogicalType logicalType(SchemaElement element) {
        return switch (element.getConverted_type()) {
            case UTF8 -> LogicalType.STRING(new StringType());
            case JSON -> LogicalType.JSON(new JsonType());
            case MAP -> LogicalType.MAP(new MapType());
            case LIST -> LogicalType.LIST(new ListType());
            case DATE -> LogicalType.DATE(new DateType());
            case DECIMAL -> LogicalType.DECIMAL(new DecimalType(element.getScale(), element.getPrecision()));
            case INT_32 -> LogicalType.INTEGER(new IntType((byte) Integer.SIZE, true));
            case INT_64 -> LogicalType.INTEGER(new IntType((byte) Long.SIZE, true));
            default -> null;
        };
    }

    /// Gives each column and each member of a struct the name of its field id, so that a reader that matches by name
    /// matches by id. One whose id has no name gets a name that no other has.
    static void relabel(Path file, Map<Integer, String> namesById) {
        ParquetFooter footer = read(file);
        List<SchemaElement> schema = footer.metadata.getSchema();
        if (schema.stream().skip(1).noneMatch(SchemaElement::isSetField_id))
            throw new Failure("a data file of the table has no field ids, so its columns cannot be identified;"
                    + " rewrite it with an engine that writes Iceberg's ids");
        Relabelling relabelling = new Relabelling(schema.listIterator(1), namesById);
        relabelling.visitChildren(schema.getFirst(), List.of(), false);
        for (RowGroup group : footer.metadata.getRow_groups()) {
            for (int i = 0; i < group.getColumnsSize(); i++)
                group.getColumns().get(i).getMeta_data().setPath_in_schema(relabelling.leafPaths.get(i));
        }
        // Arrow, Spark and Iceberg keep copies of the schema there, with the former names.
        footer.metadata.unsetKey_value_metadata();
        footer.write();
    }

    /// Walks over the schema, whose elements are in depth-first order.
    private static final class Relabelling {
        private final Iterator<SchemaElement> elements;
        private final Map<Integer, String> namesById;
        private final Set<String> taken = new HashSet<>();
        private final List<List<String>> leafPaths = new ArrayList<>();

        Relabelling(Iterator<SchemaElement> elements, Map<Integer, String> namesById) {
            this.elements = elements;
            this.namesById = namesById;
            namesById.values().forEach(name -> taken.add(name.toLowerCase(Locale.ROOT)));
        }

        /// @param isEntry whether `parent` is the repeated group of a list or a map
        void visitChildren(SchemaElement parent, List<String> path, boolean isEntry) {
            if (parent.getNum_children() == 0) leafPaths.add(path);
            boolean isCollection = !isEntry && (parent.isSetConverted_type() || parent.isSetLogicalType());
            for (int i = 0; i < parent.getNum_children(); i++) {
                SchemaElement child = elements.next();
                if (!isCollection && !isEntry) child.setName(nameOf(child));
                visitChildren(
                        child,
                        Stream.concat(path.stream(), Stream.of(child.getName())).toList(),
                        isCollection);
            }
        }

        private String nameOf(SchemaElement element) {
            String name = element.isSetField_id() ? namesById.get(element.getField_id()) : null;
            if (name != null) return name;
            int number = taken.size();
            while (!taken.add("_unused_" + number)) number++;
            return "_unused_" + number;
        }
    }

    long records() {
        return metadata.getNum_rows();
    }

    /// The chunks of each primitive column, by its field id.
    Map<Integer, List<ColumnMetaData>> chunks() {
        List<SchemaElement> leaves = metadata.getSchema().stream()
                .filter(element -> element.getNum_children() == 0)
                .toList();
        Map<Integer, List<ColumnMetaData>> chunks = new HashMap<>();
        for (RowGroup group : metadata.getRow_groups()) {
            for (int i = 0; i < leaves.size(); i++)
                chunks.computeIfAbsent(leaves.get(i).getField_id(), _ -> new ArrayList<>())
                        .add(group.getColumns().get(i).getMeta_data());
        }
        return chunks;
    }

    private void write() {
        try (RandomAccessFile out = new RandomAccessFile(file.toFile(), "rw")) {
            ByteArrayOutputStream footer = new ByteArrayOutputStream();
            Util.writeFileMetaData(metadata, footer);
            out.seek(start);
            out.write(footer.toByteArray());
            out.writeInt(Integer.reverseBytes(footer.size()));
            out.writeInt(MAGIC);
            out.setLength(out.getFilePointer());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
