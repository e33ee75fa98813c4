package io.chronik.security.oidc;

import io.chronik.base.Principals;
import io.chronik.host.config.sasl.OidcConfig;
import io.chronik.security.sasl.InvalidTokenException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/// Decides whether the provider's signed claims are meant for this cluster, and whom they name. Pure.
///
/// @param isLocalUser whether a name belongs to one of the cluster's own users
record TokenRules(OidcConfig config, Predicate<String> isLocalUser, Supplier<MissingGroups> missingGroups) {
    private static final List<String> STANDARD_SCOPES =
            List.of("openid", "profile", "email", "address", "phone", "offline_access");
    private static final int MAX_NAME_LENGTH = 255;
    private static final List<String> RESERVED_NAMES = List.of("admin", "anonymous", "*");
    private static final List<String> ID_AND_LOGOUT_CLAIMS = List.of("nonce", "c_hash", "events");

    /// OpenID Connect Core, section 3.1.3.7. The device flow has no nonce.
    void checkIdToken(Claims token, Optional<String> nonce, long nowMs) throws InvalidTokenException {
        checkIssuer(token.text("iss"));
        checkAudience(token, List.of(config.clientId()), "chronik.oidc.client.id");
        if ((token.has("azp") || token.list("aud").size() > 1)
                && !token.text("azp").equals(config.clientId()))
            throw new InvalidTokenException(
                    "the ID token was issued to another client (azp) than " + config.clientId());
        if (nonce.isPresent() && !nonce.get().equals(token.text("nonce")))
            throw new InvalidTokenException("the ID token belongs to another login attempt (nonce); log in again");
        if (token.text("sub").isEmpty()) throw new InvalidTokenException("the ID token has no sub claim");
        checkStart(token, nowMs);
        if (token.timeMs("exp") + config.clockSkewMs() <= nowMs)
            throw wrongClock("the ID token has expired", nowMs - token.timeMs("iat"), "behind");
    }

    /// The issuer of an access token. Entra ID has one for each version of its tokens.
    void checkIssuer(Claims token) throws InvalidTokenException {
        if (token.text("ver").equals("1.0")
                && config.issuer().endsWith("/v2.0")
                && !token.text("iss").equals(config.issuer()))
            throw new InvalidTokenException("this is a version 1 token of Entra ID, but " + OidcConfig.ISSUER
                    + " is for version 2; set requestedAccessTokenVersion to 2 in the manifest of the application that is"
                    + " the token's audience");
        checkIssuer(token.text("iss"));
    }

    void checkAccessToken(Claims token, long nowMs) throws InvalidTokenException {
        checkIssuer(token);
        checkAudience(token, config.audience(), "chronik.oidc.audience");
        if (!isAccessToken(token))
            throw new InvalidTokenException("the token is an ID token or of another kind; send an access token"
                    + (token.has("at_hash")
                            ? ". For those of Dex, set chronik.oidc.audience to another client's id, and request them without a nonce"
                            : ""));
        checkStart(token, nowMs);
        long expiredMs = nowMs - token.timeMs("exp");
        if (expiredMs >= 0)
            throw new InvalidTokenException(
                    "the token has expired, " + expiredMs / 1_000 + " s ago by this node's clock");
    }

    void checkIssuer(String issuer) throws InvalidTokenException {
        if (!issuer.equals(config.issuer()))
            throw new InvalidTokenException("the issuer is " + quoted(issuer) + ", but " + OidcConfig.ISSUER + " is "
                    + quoted(config.issuer()) + "; they must be exactly equal");
    }

    private static void checkAudience(Claims token, List<String> wanted, String setting) throws InvalidTokenException {
        if (Collections.disjoint(token.texts("aud"), wanted))
            throw new InvalidTokenException("the token is for the audience " + token.texts("aud") + ", not for "
                    + wanted + "; add the audience at the provider, or change " + setting);
    }

    /// Keycloak and Cognito say what a token is for. Dex puts `at_hash` into access tokens too, so that claim rejects
    /// only a token that could be from a login.
    private boolean isAccessToken(Claims token) {
        return switch (token.text(token.has("token_use") ? "token_use" : "typ")) {
            case "Bearer", "access" -> true;
            case "ID", "id", "Logout", "Refresh", "Offline" -> false;
            default ->
                ID_AND_LOGOUT_CLAIMS.stream().noneMatch(token::has)
                        && !(token.has("at_hash") && isForLogins(token))
                        && !isEntraIdToken(token);
        };
    }

    /// It has no hashes, and no nonce after the device flow. But only an access token names its client.
    private static boolean isEntraIdToken(Claims token) {
        return token.has("tid") && token.text("ver").equals("2.0") && !token.has("azp");
    }

    private boolean isForLogins(Claims token) {
        return token.texts("aud").contains(config.clientId());
    }

    private void checkStart(Claims token, long nowMs) throws InvalidTokenException {
        long aheadMs = Math.max(token.timeMs("iat"), token.has("nbf") ? token.timeMs("nbf") : 0) - nowMs;
        if (aheadMs > config.clockSkewMs()) throw wrongClock("the token is not valid yet", aheadMs, "ahead of");
    }

    private static InvalidTokenException wrongClock(String effect, long differenceMs, String direction) {
        return new InvalidTokenException(effect + ": the provider's clock seems to be " + differenceMs / 1_000 + " s "
                + direction + " this node's; synchronize the clocks, or raise chronik.oidc.clock.skew.seconds");
    }

    /// Whether the ID token lacks a claim that `userinfo` may have.
    boolean needsUserInfo(Claims token) {
        List<String> needed = new ArrayList<>(List.of(config.nameClaim()));
        if (config.nameClaim().equals("email")) needed.add("email_verified");
        config.groupsClaim().ifPresent(needed::add);
        config.requiredClaims().forEach(claim -> needed.add(claim.split("=", 2)[0]));
        return !needed.stream().allMatch(token::has);
    }

    static Claims withUserInfo(Claims token, Claims info) throws InvalidTokenException {
        if (!info.text("sub").equals(token.text("sub")))
            throw new InvalidTokenException("the provider's userinfo is about another user (sub) than its ID token");
        Map<String, Object> all = new HashMap<>(info.values());
        if (token.has("email") && !info.text("email").equals(token.text("email"))) all.remove("email_verified");
        token.values().forEach((name, value) -> {
            if (value != null) all.put(name, value);
        });
        return new Claims(all);
    }

    KafkaPrincipal person(Claims claims, List<String> grantedScopes) throws InvalidTokenException {
        return principal(claims, config.nameClaim(), hasAllScopes(grantedScopes));
    }

    /// A service may have only `sub`. A person must get the name of her logins: no DENY or revocation covers a second
    /// one. Her access token may lack groups that a login gets from `userinfo`, so it never confirms their absence.
    ///
    /// @param hasPairwiseSubjects whether the provider gives a person another `sub` for each application
    KafkaPrincipal bearer(Claims token, boolean hasPairwiseSubjects) throws InvalidTokenException {
        if (!ServiceMarks.isService(token, config))
            return principal(token, claimWithLoginName(token, hasPairwiseSubjects), false);
        return principal(
                token, token.has(config.nameClaim()) ? config.nameClaim() : "sub", hasAllScopes(scopesOf(token)));
    }

    private String claimWithLoginName(Claims token, boolean hasPairwiseSubjects) throws InvalidTokenException {
        String claim = config.nameClaim();
        if (!token.has(claim))
            throw new InvalidTokenException("the token has no user name in the claim " + claim
                    + " (chronik.oidc.name.claim), so it cannot be tied to a person's logins; let the provider add that"
                    + " claim to access tokens, or use `chronik login`. If it is a service's token, name one of its claims"
                    + " in chronik.oidc.service.claims");
        if (!claim.equals("sub")) return claim;
        // In Okta's access tokens, `sub` is the user name, and `uid` is the `sub` of its ID tokens.
        if (token.has("uid") && token.has("cid")) return "uid";
        if (hasPairwiseSubjects && !isForLogins(token))
            throw new InvalidTokenException("the provider gives a person another sub for each application, so the token"
                    + " cannot be tied to that person's logins; set chronik.oidc.name.claim to a claim that stays the same,"
                    + " such as oid of Entra ID, or use a token for the audience " + config.clientId());
        return claim;
    }

    /// Okta and Entra ID use `scp`.
    private static List<String> scopesOf(Claims token) {
        return List.of(String.join(" ", token.texts(token.has("scope") ? "scope" : "scp"))
                .split(" ", -1));
    }

    /// A client can leave the scope for groups out of its request, so having no groups must be confirmed. A response
    /// without `scope` confirms nothing: it means all that was requested, and the user can edit the request.
    private boolean hasAllScopes(List<String> granted) {
        return config.scopes().stream().allMatch(scope -> STANDARD_SCOPES.contains(scope) || granted.contains(scope));
    }

    /// @param isAbsenceConfirmed whether a missing groups claim means that the user is in no group
    private KafkaPrincipal principal(Claims claims, String nameClaim, boolean isAbsenceConfirmed)
            throws InvalidTokenException {
        String name = name(claims, nameClaim);
        List<String> groups = groups(claims, name, isAbsenceConfirmed);
        for (String required : config.requiredClaims()) {
            if (!claims.meets(required))
                throw new InvalidTokenException(
                        name + " lacks the claim " + required + " of chronik.oidc.required.claims");
        }
        try {
            return Principals.user(name, groups);
        } catch (IllegalArgumentException tooMany) {
            throw new InvalidTokenException(name + ": " + tooMany.getMessage());
        }
    }

    private String name(Claims claims, String claim) throws InvalidTokenException {
        String name = claims.text(claim);
        if (name.isBlank())
            throw new InvalidTokenException("the provider sent no user name in the claim " + claim
                    + "; set chronik.oidc.name.claim to one of " + claims.names());
        if (name.length() > MAX_NAME_LENGTH || !name.matches("[^\\p{Cc}\\p{Cs}]*") || !name.equals(name.strip()))
            throw new InvalidTokenException("the user name " + quoted(name)
                    + " has control characters, outer spaces, or more than " + MAX_NAME_LENGTH + " characters");
        if (claim.equals("email") && !claims.texts("email_verified").equals(List.of("true")))
            throw new InvalidTokenException("the provider has not verified the address " + name + " (email_verified)");
        if (config.userPrefix().isEmpty() && isTaken(name))
            throw new InvalidTokenException("the name " + name + " is reserved, or belongs to a user of this cluster;"
                    + " set chronik.oidc.user.prefix to keep the provider's users apart");
        return config.userPrefix() + name;
    }

    /// A name with `=` could be the subject of a certificate.
    private boolean isTaken(String name) {
        return RESERVED_NAMES.contains(name.toLowerCase(Locale.ROOT))
                || name.matches("(Group:|User:|.*=).*")
                || isLocalUser.test(name);
    }

    /// Keycloak, Entra ID and Dex leave out an empty list.
    private List<String> groups(Claims claims, String user, boolean isAbsenceConfirmed) throws InvalidTokenException {
        if (config.groupsClaim().isEmpty()) return List.of();
        String claim = config.groupsClaim().get();
        if (claims.has("_claim_names." + claim)
                || (claim.equals("groups") && claims.texts("hasgroups").contains("true")))
            throw new InvalidTokenException(
                    "the provider left out the groups of " + user + ", so DENY ACLs could not"
                            + " apply; let it send only the groups of this application, or set chronik.oidc.groups.claim=roles");
        if (!claims.has(claim) && !isAbsenceConfirmed) return unknownGroups(claim);
        if (!claims.list(claim).stream().allMatch(String.class::isInstance))
            throw new InvalidTokenException("the claim " + claim + " is neither a string nor a list of strings; check"
                    + " chronik.oidc.groups.claim");
        return claims.texts(claim).stream().filter(group -> !group.isEmpty()).toList();
    }

    private List<String> unknownGroups(String claim) throws InvalidTokenException {
        return switch (missingGroups.get()) {
            case MARKED -> List.of(Principals.UNKNOWN_GROUPS);
            case IGNORED -> List.of();
            case REJECTED ->
                throw new InvalidTokenException(
                        "the provider left out the claim " + claim + ", so the DENY ACLs of groups"
                                + " could not apply; let it send the claim, or run `chronik cluster upgrade finalize`. For a"
                                + " service's token, see also chronik.oidc.service.claims");
        };
    }

    /// Quotes text from outside for a message.
    static String quoted(String text) {
        return "'" + text.substring(0, Math.min(text.length(), MAX_NAME_LENGTH)).replaceAll("\\p{Cc}", " ") + "'";
    }
}
