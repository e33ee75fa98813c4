package io.chronik.iceberg.table;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.iceberg.call.StoreCall;
import io.chronik.iceberg.files.Workspace;
import io.chronik.iceberg.state.TableConversion;
import io.chronik.iceberg.state.TableKeys;
import io.chronik.iceberg.state.TableStopped;
import io.chronik.objectstore.ObjectStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.iceberg.ContentFile;
import org.apache.iceberg.ManifestContent;
import org.apache.iceberg.ManifestFile;
import org.apache.iceberg.ManifestFiles;
import org.apache.iceberg.ManifestReader;
import org.apache.iceberg.PartitionStatisticsFile;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.StatisticsFile;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableMetadataParser;

/// Finds the objects that a committed version of a table does not need. Those of this term and of earlier ones cannot
/// be committed any more, whatever their age.
record Sweep(Workspace workspace, StoreFiles files, TableMetadata metadata) {
    /// Another engine may be about to commit its file.
    private static final long FOREIGN_AGE_MS = TimeUnit.DAYS.toMillis(3);

    /// @throws TableStopped if the store lacks a file of the current snapshot
    List<String> findUnused(long nowMs) {
        long[] needed = needed();
        LongStream.Builder listed = LongStream.builder();
        List<ObjectStore.Entry> unused = new ArrayList<>();
        long newestMs = 0;
        String continuation = "";
        do {
            ObjectStore.Listing page = workspace
                    .store()
                    .call(new StoreCall.ListObjects(workspace.keys().prefix(), continuation));
            for (ObjectStore.Entry entry : page.entries()) {
                newestMs = Math.max(newestMs, entry.modifiedMs());
                listed.add(hash(entry.key()));
                if (Arrays.binarySearch(needed, hash(entry.key())) < 0) unused.add(entry);
            }
            continuation = page.next();
        } while (!continuation.isEmpty());
        requireWhole(listed.build().sorted().toArray());
        if (!TableDraft.mayDeleteFiles(metadata)) return List.of();
        long oldMs = Math.min(nowMs, newestMs) - FOREIGN_AGE_MS;
        return unused.stream()
                .filter(entry -> TableKeys.termOf(entry.key()).isPresent()
                        ? !workspace.keys().isOfLaterTerm(entry.key())
                        : entry.modifiedMs() >= 0 && entry.modifiedMs() < oldMs)
                .map(ObjectStore.Entry::key)
                .toList();
    }

    /// The files that an earlier version needed. They are no orphans, so another engine's have no grace period.
    List<String> findRemovedSince(TableMetadata earlier) {
        long[] needed = needed();
        return filesKeptBy(earlier)
                .filter(url -> Arrays.binarySearch(needed, hash(url)) < 0)
                .map(workspace.keys()::keyOf)
                .distinct()
                .toList();
    }

    /// A damaged name in a manifest would make the real file look unused.
    private void requireWhole(long[] listed) {
        if (metadata.currentSnapshot() == null) return;
        Optional<String> missing = filesOf(List.of(metadata.currentSnapshot()), metadata)
                .filter(url -> Arrays.binarySearch(listed, hash(url)) < 0)
                .findFirst();
        if (missing.isPresent()) throw TableStopped.missing(missing.get());
    }

    /// Sorted hashes. A collision only keeps an object.
    private long[] needed() {
        return Stream.of(
                        Stream.of(metadata.metadataFileLocation()),
                        metadata.previousFiles().stream().map(TableMetadata.MetadataLogEntry::file),
                        metadata.statisticsFiles().stream().map(StatisticsFile::path),
                        metadata.partitionStatisticsFiles().stream().map(PartitionStatisticsFile::path),
                        filesKeptBy(metadata),
                        staged())
                .flatMap(urls -> urls)
                .mapToLong(Sweep::hash)
                .sorted()
                .toArray();
    }

    private Stream<String> staged() {
        Optional<String> index = ForeignChanges.stateOf(metadata)
                .flatMap(state -> state.decoding().conversion())
                .flatMap(TableConversion::index);
        return Stream.concat(index.stream(), new StagedFiles(workspace.keys(), files, index).keys());
    }

    private Stream<String> filesKeptBy(TableMetadata table) {
        Stream<String> replaced = table.snapshots().stream()
                .flatMap(snapshot -> Stream.ofNullable(snapshot.summary().get(TableDraft.FORMER)))
                .flatMap(url -> {
                    TableMetadata former = TableMetadataParser.fromJson(new String(files.download(url), UTF_8));
                    return Stream.concat(Stream.of(url), filesOf(former.snapshots(), former));
                });
        return Stream.concat(filesOf(table.snapshots(), table), replaced);
    }

    private Stream<String> filesOf(List<Snapshot> snapshots, TableMetadata table) {
        return Stream.concat(
                snapshots.stream().map(Snapshot::manifestListLocation),
                snapshots.stream()
                        .flatMap(snapshot -> snapshot.allManifests(files).stream())
                        .distinct()
                        .flatMap(manifest -> filesOf(manifest, table)));
    }

    private Stream<String> filesOf(ManifestFile manifest, TableMetadata table) {
        List<String> urls = new ArrayList<>(List.of(manifest.path()));
        try (ManifestReader<? extends ContentFile<?>> reader = manifest.content() == ManifestContent.DATA
                ? ManifestFiles.read(manifest, files, table.specsById())
                : ManifestFiles.readDeleteManifest(manifest, files, table.specsById())) {
            reader.forEach(file -> urls.add(file.location()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return urls.stream();
    }

    /// The hash of the file's name alone, because engines spell a URL in several ways.
    private static long hash(String url) {
        return UUID.nameUUIDFromBytes(url.substring(url.lastIndexOf('/') + 1).getBytes(UTF_8))
                .getMostSignificantBits();
    }
}
