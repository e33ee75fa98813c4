package org.apache.iceberg;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.BiFunction;
import org.apache.iceberg.encryption.PlaintextEncryptionManager;
import org.apache.iceberg.io.OutputFile;

/// Writes the manifests of existing snapshots again, in format version 2. Iceberg's library does that to move a table,
/// but does not make the parts public. It is in the library's package, and must have its class loader, to reach them.
public final class ChronikManifests {
    private ChronikManifests() {}

    /// Each entry keeps its position, status, snapshot and sequence numbers.
    ///
    /// @param replacement is given each file, and whether it is live
    public static ManifestFile copy(
            ManifestFile manifest,
            TableOperations table,
            OutputFile out,
            BiFunction<DataFile, Boolean, DataFile> replacement) {
        ManifestWriter<DataFile> writer =
                ManifestFiles.write(2, table.current().spec(manifest.partitionSpecId()), out, manifest.snapshotId());
        try (writer;
                ManifestReader<DataFile> reader =
                        ManifestFiles.read(manifest, table.io(), table.current().specsById())) {
            for (ManifestEntry<DataFile> entry : reader.entries()) {
                DataFile file = replacement.apply(entry.file(), entry.isLive());
                if (entry.status() == ManifestEntry.Status.ADDED) writer.add(file, entry.dataSequenceNumber());
                else if (entry.isLive())
                    writer.existing(file, entry.snapshotId(), entry.dataSequenceNumber(), entry.fileSequenceNumber());
                else writer.delete(file, entry.dataSequenceNumber(), entry.fileSequenceNumber());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        ManifestFile copy = writer.toManifestFile();
        return new GenericManifestFile(
                copy.path(),
                copy.length(),
                copy.partitionSpecId(),
                copy.content(),
                manifest.sequenceNumber(),
                manifest.minSequenceNumber(),
                manifest.snapshotId(),
                copy.partitions(),
                null,
                copy.addedFilesCount(),
                copy.addedRowsCount(),
                copy.existingFilesCount(),
                copy.existingRowsCount(),
                copy.deletedFilesCount(),
                copy.deletedRowsCount(),
                null);
    }

    public static void writeList(Snapshot snapshot, List<ManifestFile> manifests, OutputFile out) {
        try (ManifestListWriter writer = ManifestLists.write(
                2,
                out,
                PlaintextEncryptionManager.instance(),
                snapshot.snapshotId(),
                snapshot.parentId(),
                snapshot.sequenceNumber(),
                null)) {
            writer.addAll(manifests);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
