/// Single sign-on with an OpenID Connect provider. [OidcProvider] verifies its tokens by the [TokenRules], and
/// [LoginFlows] obtains them for people. Nothing is sent to the provider before the first login or token.
package io.chronik.security.oidc;
