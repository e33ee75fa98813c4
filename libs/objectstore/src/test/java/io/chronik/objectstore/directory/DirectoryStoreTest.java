package io.chronik.objectstore.directory;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.objectstore.Content;
import io.chronik.objectstore.ObjectStore;
import io.chronik.objectstore.StoreContract;
import io.chronik.objectstore.StoreFailure;
import io.chronik.objectstore.StoreFailure.Kind;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DirectoryStoreTest extends StoreContract {
    private final Path parent;
    private final Path root;
    private final DirectoryStore store;

    DirectoryStoreTest(@TempDir Path parent) {
        this.parent = parent;
        this.root = parent.resolve("not/yet");
        this.store = new DirectoryStore(root);
    }

    @AfterEach
    void close() {
        store.close();
    }

    @Override
    protected ObjectStore store() {
        return store;
    }

    @Override
    protected void create(List<String> keys) {
        try {
            for (String key : keys) {
                Files.createDirectories(requireNonNull(root.resolve(key).getParent()));
                Files.createFile(root.resolve(key));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void keysAreInTheOrderOfTheirCharactersAcrossDirectories() {
        List<String> keys = List.of("a-b", "a.b/c", "a/b", "a/b-/c", "a0");
        create(keys);
        for (int i = 0; i < keys.size(); i++) {
            assertThat(store.list("a", keys.get(i)).join().entries())
                    .extracting(ObjectStore.Entry::key)
                    .isEqualTo(keys.subList(i + 1, keys.size()));
        }
    }

    @Test
    void anUnmountedDirectoryIsAnOutageAndGetsNoObjects() throws IOException {
        store.put("a", Content.of(new byte[1])).join();
        Path away = Files.move(root, parent.resolve("away"));
        Files.createDirectory(root);

        for (var request : List.of(
                store.put("b/c", Content.of(new byte[1])), store.get("a"), store.list("", ""), store.delete("a"))) {
            assertThatThrownBy(request::join)
                    .cause()
                    .isInstanceOfSatisfying(
                            StoreFailure.class,
                            failure -> assertThat(failure.kind()).isEqualTo(StoreFailure.Kind.NO_SUCH_BUCKET))
                    .hasMessageContaining("Mount it again");
        }

        assertThat(root).isEmptyDirectory();
        Files.delete(root);
        Files.move(away, root);
        assertThat(store.get("a").join()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "backups", "backups/point"})
    void aLinkWithoutATargetIsAnOutageAndNotEmpty(String linked) throws IOException {
        create(List.of("backups/point"));
        Path away = Files.move(root.resolve(linked), parent.resolve("away"));
        Files.createSymbolicLink(root.resolve(linked), parent.resolve("volume"));

        for (var request :
                List.of(store.list("backups/", ""), store.get("backups/point"), store.delete("backups/point/a")))
            assertThat(failureOf(request))
                    .hasMessageContaining("symbolic link")
                    .returns(Kind.SERVER_ERROR, StoreFailure::kind);

        Files.move(away, parent.resolve("volume"));
        assertThat(store.list("backups/", "").join().entries()).hasSize(1);
        assertThat(failureOf(store.get("backups/other")).kind()).isEqualTo(Kind.NO_SUCH_OBJECT);
    }

    @Test
    void noKeyLeadsOutOfTheDirectory() throws IOException {
        store.put("a", Content.of(new byte[1])).join();
        Path outside = Files.writeString(parent.resolve("not/outside"), "kept");

        for (String key : List.of("../outside", outside.toString(), "", "b/../../outside")) {
            assertThat(failureOf(store.get(key)).kind()).isEqualTo(Kind.ACCESS_DENIED);
            assertThat(failureOf(store.delete(key)).kind()).isEqualTo(Kind.ACCESS_DENIED);
            assertThat(failureOf(store.put(key, Content.of(new byte[1]))).kind())
                    .isEqualTo(Kind.ACCESS_DENIED);
        }
        assertThat(store.list("../", "").join().entries()).isEmpty();
        assertThat(outside).hasContent("kept");
    }

    @Test
    void writesSucceedWhileDeletesRemoveTheirEmptyDirectories() {
        List<CompletableFuture<Void>> writers = IntStream.range(0, 4)
                .mapToObj(writer -> CompletableFuture.runAsync(
                        () -> {
                            for (int round = 0; round < 25; round++) {
                                store.put("a/b/c/" + writer, Content.of(new byte[1]))
                                        .join();
                                store.delete("a/b/c/" + writer).join();
                            }
                        },
                        Thread::startVirtualThread))
                .toList();
        writers.forEach(CompletableFuture::join);

        assertThat(root.resolve("a")).doesNotExist();
    }

    @Test
    void theFirstWriteRemovesWhatACrashLeftLongAgo() throws IOException {
        Path incomplete = Files.createDirectories(root.resolve(".incomplete"));
        Path recent = Files.createFile(incomplete.resolve("recent"));
        Path old = Files.setLastModifiedTime(Files.createFile(incomplete.resolve("old")), FileTime.fromMillis(0));

        store.put("a", Content.of(new byte[1])).join();

        assertThat(old).doesNotExist();
        assertThat(recent).exists();
        assertThat(store.list("", "").join().entries()).hasSize(1);
    }

    @Test
    void aFileInPlaceOfTheDirectoryIsAnErrorAndNotAnEmptyStore() throws IOException {
        Files.createDirectories(parent.resolve("not"));
        Files.createFile(root);

        assertThat(failureOf(store.list("", ""))).hasMessageContaining("is a directory");
        assertThat(failureOf(store.put("a", Content.of(new byte[1])))).hasMessageContaining("is a directory");
    }

    @Test
    void aNewStoreIsPrivateAndObjectsTakeThePermissionsOfItsDirectory() throws IOException {
        store.put("old/a", Content.of(new byte[1])).join();
        Files.setPosixFilePermissions(root, PosixFilePermissions.fromString("rwxrwx---"));

        store.put("new/deep/a", Content.of(new byte[1])).join();

        assertThat(List.of("old", "old/a", "new", "new/deep", "new/deep/a"))
                .map(key -> PosixFilePermissions.toString(Files.getPosixFilePermissions(root.resolve(key))))
                .containsExactly("rwx------", "rw-------", "rwxrwx---", "rwxrwx---", "rw-rw----");
    }
}
