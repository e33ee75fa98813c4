package io.chronik.registry.state;

import io.chronik.schemas.SchemaReference;

/// Names one version of a subject.
public record SubjectVersion(SubjectName subject, int version) implements Comparable<SubjectVersion> {
    /// The version that a reference points to. Its subject is in the referring schema's context unless it names one.
    public static SubjectVersion of(SchemaReference reference, String context) {
        return new SubjectVersion(SubjectName.parse(reference.subject(), context), reference.version());
    }

    @Override
    public int compareTo(SubjectVersion other) {
        int bySubject = subject.compareTo(other.subject);
        return bySubject != 0 ? bySubject : Integer.compare(version, other.version);
    }

    @Override
    public String toString() {
        return "version " + version + " of subject '" + subject + "'";
    }
}
