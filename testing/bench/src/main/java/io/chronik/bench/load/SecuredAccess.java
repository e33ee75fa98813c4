package io.chronik.bench.load;

/// The address and client settings for a listener with TLS or SASL.
public enum SecuredAccess {
    /// With TLS, without a name.
    TLS,
    /// With a password and without TLS, as a user who may do everything.
    LOGIN,
    /// The same as a user who may do what rules allow.
    LOGIN_UNDER_RULES,
    /// The same as another user, who is for groups.
    LOGIN_OF_MEMBER,
    /// With TLS and a password, as a user who may do what [UsersAndAcls#withApplication] allows.
    APPLICATION
}
