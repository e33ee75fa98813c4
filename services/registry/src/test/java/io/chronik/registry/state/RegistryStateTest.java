package io.chronik.registry.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.schemas.InvalidSchemaException;
import io.chronik.schemas.SchemaReference;
import io.chronik.schemas.SchemaSource;
import io.chronik.schemas.SchemaType;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RegistryStateTest {
    private static final SubjectName ORDERS = SubjectName.parse("orders");

    @Test
    void aSubjectKnowsTheIdsAndGuidsOfItsVersionsEvenSoftDeletedOnes() {
        Subject subject = state(
                        new Change.SetVersion(ORDERS, 1, new Version(1, 5, new UUID(1, 2), 0, true)),
                        new Change.SetVersion(ORDERS, 2, new Version(2, 6, new UUID(3, 4), 0, false)))
                .subject(ORDERS);

        assertThat(IntStream.rangeClosed(1, 9).filter(subject::hasId)).containsExactly(5, 6);
        assertThat(subject.idOf(1, 2)).isEqualTo(5);
        assertThat(subject.hasGuid(3, 4)).isTrue();
        assertThat(subject.hasGuid(1, 4)).isFalse();
    }

    @Test
    void aSnapshotDoesNotSeeLaterChanges() {
        // Given
        RegistryState before = RegistryState.EMPTY.apply(registration("orders", 1));

        // When
        RegistryState after = before.apply(
                records(new Change.SetVersion(ORDERS, 1, null), new Change.SetSchema(new ContextualId(".", 1), null)));

        // Then
        assertThat(before.subject(ORDERS).hasId(1)).isTrue();
        assertThat(List.of(before.subjectCount(), before.versionCount(), before.schemaCount()))
                .containsOnly(1);
        assertThat(after).isEqualTo(RegistryState.EMPTY);
    }

    @Test
    void aSourceHasEachDependencyOnceAndAfterThoseThatItRefersTo() throws InvalidSchemaException {
        // Given
        RegistryState state = RegistryState.EMPTY
                .apply(registration("base", 1))
                .apply(registration("left", 2, "base"))
                .apply(registration("right", 3, "base"));

        // When
        SchemaSource source = state.source(".", content("top", "left", "right", "base"));

        // Then
        assertThat(source.dependencies())
                .extracting(SchemaSource.Dependency::text)
                .containsExactly("base", "left", "right");
    }

    @Test
    void aCycleInStoredReferencesEnds() throws InvalidSchemaException {
        RegistryState state =
                RegistryState.EMPTY.apply(registration("a", 1, "b")).apply(registration("b", 2, "a"));

        assertThat(state.source(".", content("top", "a")).dependencies()).hasSize(2);
    }

    /// Version 1 of a subject whose schema's text is the subject's name.
    private static List<LogRecord> registration(String subject, int id, String... references) {
        UUID guid = new UUID(0, id);
        Schema schema = new Schema(".", id, guid, guid, content(subject, references));
        return records(
                new Change.SetSchema(schema.key(), schema),
                new Change.SetVersion(SubjectName.parse(subject), 1, new Version(1, id, guid, 0, false)));
    }

    private static SchemaContent content(String text, String... references) {
        return new SchemaContent(
                SchemaType.AVRO,
                text,
                Stream.of(references)
                        .map(name -> new SchemaReference(name, name, 1))
                        .toList(),
                "",
                "");
    }

    private static RegistryState state(Change... changes) {
        return RegistryState.EMPTY.apply(records(changes));
    }

    private static List<LogRecord> records(Change... changes) {
        return Stream.of(changes).map(ChangeCodec::encode).toList();
    }
}
