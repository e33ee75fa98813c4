package io.chronik.bench.load;

/// How a client comes to a broker when it does not come plainly and without a name.
public enum SecuredAccess {
    /// With TLS, without a name.
    TLS,
    /// With a password and without TLS, as a user who may do everything.
    LOGIN,
    /// The same as a user who may do what rules allow.
    LOGIN_UNDER_RULES
}
