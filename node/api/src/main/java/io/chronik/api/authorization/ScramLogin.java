package io.chronik.api.authorization;

import java.util.function.BooleanSupplier;
import org.apache.kafka.common.security.scram.ScramCredential;

/// What a SCRAM-SHA-256 exchange needs to know about a user name.
///
/// @param credential a decoy that matches no password, if the user has no such credential or does not exist
/// @param needsPlainPassword whether the name stands for a token, or for a password that this exchange cannot verify
/// @param isCurrent true until the user is deleted or the password is changed
public record ScramLogin(ScramCredential credential, boolean needsPlainPassword, BooleanSupplier isCurrent) {}
