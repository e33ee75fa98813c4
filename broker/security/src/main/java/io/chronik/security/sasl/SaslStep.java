package io.chronik.security.sasl;

/// The outcome of evaluating one SASL message.
@SuppressWarnings("ArrayRecordComponent") // Steps are never compared.
sealed interface SaslStep {
    /// The exchange continues: the client must respond to `message`.
    record Challenge(byte[] message) implements SaslStep {}

    record Accepted(AuthenticatedUser user, byte[] message) implements SaslStep {}

    /// Authentication has failed.
    ///
    /// @param claimed the user name that the client gave, if it got that far; for the log
    /// @param cause for the log; contains no secret and no client input
    /// @param clientMessage for the client; does not reveal which users exist
    record Rejected(String claimed, String cause, String clientMessage) implements SaslStep {}
}
