package io.chronik.base;

/// What a SCRAM credential tells through its iteration count, since Kafka's API has no other field for it.
public final class ScramMarks {
    /// SASLprep may change the password. Kafka's clients skip that step and PostgreSQL's do not, so those cannot use
    /// the credential for SCRAM.
    public static final int UNPREPARED_ITERATIONS = 4_097;

    private ScramMarks() {}
}
