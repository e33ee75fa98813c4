package io.chronik.api.authorization;

import java.util.function.BooleanSupplier;
import org.apache.kafka.common.security.scram.ScramCredential;

/// What a SCRAM-SHA-256 exchange needs to know about a user name.
///
/// @param credential a decoy that matches no password, if the user has no such credential or does not exist
/// @param needsPlainPassword whether the user exists, but only for PLAIN or SCRAM-SHA-512
/// @param isCurrent true until the user is deleted or the password is changed
public record ScramLogin(ScramCredential credential, boolean needsPlainPassword, BooleanSupplier isCurrent) {}
