package io.chronik.objectstore.s3;

import io.chronik.objectstore.StoreFailure;
import io.chronik.objectstore.StoreFailure.Kind;
import io.chronik.objectstore.StoreOptions;
import io.chronik.objectstore.request.StoreRequest;
import java.io.IOException;
import java.net.ConnectException;
import java.net.HttpRetryException;
import java.net.NoRouteToHostException;
import java.net.ProtocolException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.Locale;
import java.util.Objects;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.awscore.exception.AwsServiceException;

/// Turns what the SDK and the network throw into a [StoreFailure] that says what to do.
final class S3Failures {
    private static final String CHECK_KEYS =
            "Check chronik.storage.s3.access.key.id and chronik.storage.s3.secret.access.key, or the credentials in the node's environment.";
    private static final String CHECK_ENDPOINT =
            "Check that the store is running, and that chronik.storage.s3.endpoint is the address of its S3 API.";

    private S3Failures() {}

    private record Diagnosis(Kind kind, String problem, String advice) {}

    static StoreFailure explain(StoreRequest request, Exception thrown, StoreOptions options) {
        return StoreFailure.in(thrown).orElseGet(() -> {
            String server = options.endpoint().map(Object::toString).orElse("Amazon S3");
            Diagnosis found = thrown instanceof AwsServiceException response
                    ? ofResponse(response)
                    : ofConnection(thrown, server);
            String detail = thrown instanceof AwsServiceException response ? quote(response) : rootMessage(thrown);
            return request.failure(
                    found.kind(),
                    (found.problem() + " (" + printable(detail) + "). " + found.advice()).strip(),
                    thrown);
        });
    }

    /// Whether the store has rejected the kind of an upload's checksum, and not its value.
    static boolean wantsOtherChecksum(StoreFailure failure) {
        if (!(failure.getCause() instanceof AwsServiceException response)) return false;
        String text = quote(response).toLowerCase(Locale.ROOT);
        if (text.startsWith("baddigest") || text.contains("mismatch")) return false;
        return response.statusCode() == 501
                || (response.statusCode() == 400 && (text.contains("checksum") || text.contains("md5")));
    }

    private static Diagnosis ofResponse(AwsServiceException response) {
        AwsErrorDetails details = response.awsErrorDetails();
        String message = Objects.toString(details.errorMessage(), "").toLowerCase(Locale.ROOT);
        return switch (Objects.toString(details.errorCode(), "")) {
            case "NoSuchKey" -> new Diagnosis(Kind.NO_SUCH_OBJECT, "the object does not exist", "");
            case "NoSuchBucket", "InvalidBucketName" ->
                new Diagnosis(Kind.NO_SUCH_BUCKET, "the bucket does not exist", "Create it, or correct the URL.");
            case "InvalidRange" -> tooShort();
            case "InvalidObjectState" ->
                new Diagnosis(
                        Kind.ACCESS_DENIED,
                        "the object is archived",
                        "Restore it, and remove the lifecycle rule that archives objects.");
            case "PermanentRedirect", "TemporaryRedirect", "IllegalLocationConstraintException", "InvalidRegion" ->
                wrongRegion(details);
            case "AuthorizationHeaderMalformed" -> message.contains("region") ? wrongRegion(details) : rejectedKeys();
            case "InvalidAccessKeyId", "SignatureDoesNotMatch", "InvalidToken", "InvalidTokenId", "InvalidSecurity" ->
                rejectedKeys();
            case "ExpiredToken", "ExpiredTokenException", "TokenRefreshRequired" ->
                new Diagnosis(
                        Kind.EXPIRED_CREDENTIALS,
                        "the credentials have expired",
                        "Renew them, or use a role, whose credentials are renewed automatically.");
            case "RequestTimeTooSkewed" ->
                new Diagnosis(
                        Kind.AUTHENTICATION,
                        "the clocks of this node and the store differ too much",
                        "Synchronize them.");
            case "SlowDown",
                    "SlowDownRead",
                    "SlowDownWrite",
                    "Throttling",
                    "ThrottlingException",
                    "RequestLimitExceeded",
                    "TooManyRequests" -> throttled();
            case "RequestTimeout" ->
                new Diagnosis(
                        Kind.TIMEOUT,
                        "the store gave up waiting for the request",
                        "Check the network and this node's disk.");
            case "BadDigest", "InvalidDigest", "XAmzContentChecksumMismatch", "XAmzContentSHA256Mismatch" ->
                new Diagnosis(
                        Kind.SERVER_ERROR,
                        "the store rejected the checksum",
                        "If every upload fails, set chronik.storage.s3.checksum to md5.");
            default -> ofStatus(response.statusCode(), message, details);
        };
    }

    private static Diagnosis ofStatus(int status, String message, AwsErrorDetails details) {
        if (Objects.toString(details.errorCode(), "").startsWith("KMS.")
                || message.contains("kms")
                || message.contains("encrypt")) {
            return new Diagnosis(
                    status == 403 ? Kind.ACCESS_DENIED : Kind.SERVER_ERROR,
                    "the store cannot use the encryption key",
                    "Check chronik.storage.s3.encryption, chronik.storage.s3.kms.key.id and the permissions for the key.");
        }
        return switch (status) {
            case 301, 307 ->
                details.sdkHttpResponse()
                                .firstMatchingHeader("x-amz-bucket-region")
                                .isPresent()
                        ? wrongRegion(details)
                        : new Diagnosis(Kind.SERVER_ERROR, "the server redirected the request", CHECK_ENDPOINT);
            case 401 -> rejectedKeys();
            case 403 ->
                new Diagnosis(
                        Kind.ACCESS_DENIED,
                        "access is denied",
                        "Allow s3:GetObject, s3:PutObject and s3:DeleteObject on the prefix, and s3:ListBucket on the bucket.");
            case 408, 504 ->
                new Diagnosis(
                        Kind.TIMEOUT, "the request timed out on its way", "Check the store and any proxy before it.");
            case 416 -> tooShort();
            case 429 -> throttled();
            default -> {
                if (status >= 500 && status != 501)
                    yield new Diagnosis(
                            Kind.SERVER_ERROR,
                            "the store reported an error",
                            "If it persists, see the store's own log.");
                // A 404 without NoSuchKey belongs here too: it does not prove that the object is missing.
                yield new Diagnosis(
                        Kind.SERVER_ERROR,
                        "the store rejected the request",
                        "Check chronik.storage.s3.endpoint, chronik.storage.s3.path.style and chronik.storage.s3.checksum.");
            }
        };
    }

    private static Diagnosis ofConnection(Exception thrown, String server) {
        boolean io = false;
        for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            io |= cause instanceof IOException;
            String message = Objects.toString(cause.getMessage(), "");
            if (cause instanceof UnknownHostException) {
                return new Diagnosis(
                        Kind.UNREACHABLE,
                        "the host name cannot be resolved",
                        "Check chronik.storage.s3.endpoint, chronik.storage.s3.region and chronik.storage.s3.path.style.");
            }
            if (cause instanceof ConnectException
                    || cause instanceof NoRouteToHostException
                    || message.equals("Connect timed out")) {
                return new Diagnosis(Kind.UNREACHABLE, server + " is unreachable", CHECK_ENDPOINT);
            }
            if (cause instanceof SocketTimeoutException) {
                return new Diagnosis(
                        Kind.TIMEOUT,
                        server + " did not respond in time",
                        "Check the store and the network to it, or raise chronik.storage.timeout.ms.");
            }
            if (cause instanceof SSLHandshakeException
                    || (cause instanceof SSLException && message.contains("SSL message"))
                    || message.contains("HTTPS hostname")) {
                return new Diagnosis(
                        Kind.TLS,
                        "the TLS handshake with " + server + " failed",
                        "For a private CA, set chronik.storage.s3.ca.file. The endpoint needs a host name of the certificate, or http:// if the store has no TLS.");
            }
            if (cause instanceof HttpRetryException) return rejectedKeys();
            if (cause instanceof ProtocolException || message.contains("Invalid Http response")) {
                return new Diagnosis(Kind.SERVER_ERROR, server + " does not respond like an S3 API", CHECK_ENDPOINT);
            }
        }
        return io
                ? new Diagnosis(
                        Kind.TRUNCATED,
                        "the connection to " + server + " ended before the response was complete",
                        "If it persists, run chronik storage check, and check any proxy before the store.")
                : new Diagnosis(
                        Kind.SERVER_ERROR,
                        "the request to " + server + " could not be made or its response not be read",
                        CHECK_ENDPOINT);
    }

    private static Diagnosis wrongRegion(AwsErrorDetails details) {
        String region = details.sdkHttpResponse()
                .firstMatchingHeader("x-amz-bucket-region")
                .map(S3Failures::printable)
                .orElse("the bucket's region");
        return new Diagnosis(
                Kind.WRONG_REGION,
                "the bucket is in another region",
                "Set chronik.storage.s3.region to " + region + ".");
    }

    private static Diagnosis rejectedKeys() {
        return new Diagnosis(Kind.AUTHENTICATION, "the store rejected the credentials", CHECK_KEYS);
    }

    private static Diagnosis tooShort() {
        return new Diagnosis(Kind.DAMAGED_OBJECT, "the object is shorter than expected", "");
    }

    private static Diagnosis throttled() {
        return new Diagnosis(
                Kind.THROTTLED, "the store is throttling requests", "If it persists, raise the store's limits.");
    }

    private static String quote(AwsServiceException response) {
        AwsErrorDetails details = response.awsErrorDetails();
        if (details.errorCode() == null) return "HTTP status " + response.statusCode();
        return details.errorCode() + (details.errorMessage() == null ? "" : ": " + details.errorMessage());
    }

    private static String rootMessage(Throwable thrown) {
        Throwable root = thrown;
        while (root.getCause() != null) root = root.getCause();
        return Objects.toString(root.getMessage(), root.getClass().getSimpleName());
    }

    /// Text from the server ends up in logs and terminals.
    private static String printable(String text) {
        return text.substring(0, Math.min(text.length(), 300))
                .replaceAll("[^ -~]+", " ")
                .strip();
    }
}
