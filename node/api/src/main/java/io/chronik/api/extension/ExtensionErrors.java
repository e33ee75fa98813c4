package io.chronik.api.extension;

import io.chronik.net.response.ErrorResponses;
import io.chronik.protocol.extension.Extension;
import io.chronik.protocol.extension.MalformedMessage;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.Message;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Turns the failures of extension requests into error responses.
public final class ExtensionErrors {
    private static final Logger LOG = LoggerFactory.getLogger(ExtensionErrors.class);

    /// A string of the protocol has at most 32,767 bytes, and a character up to three.
    private static final int MAX_MESSAGE_CHARS = 10_000;

    private ExtensionErrors() {}

    /// @throws InvalidRequestException if the request cannot be read
    public static <Q> Q requestIn(Extension<Q, ?> extension, Message carrier) {
        try {
            return extension.requestIn(carrier);
        } catch (MalformedMessage e) {
            throw new InvalidRequestException(
                    "Cannot read the request for " + extension.feature() + ": " + e.getMessage() + ".");
        }
    }

    /// Any failure other than an `ApiException` is a bug. It is logged, and its message stays on the node.
    public static DescribeClusterResponseData responseOf(Throwable failure) {
        Throwable cause = ErrorResponses.causeOf(failure);
        if (!(cause instanceof ApiException)) {
            LOG.atError().setCause(cause).log("a request failed unexpectedly");
            return new DescribeClusterResponseData().setErrorCode(Errors.UNKNOWN_SERVER_ERROR.code());
        }
        String message = cause.getMessage();
        return new DescribeClusterResponseData()
                .setErrorCode(Errors.forException(cause).code())
                .setErrorMessage(
                        message == null || message.length() <= MAX_MESSAGE_CHARS
                                ? message
                                : message.substring(0, MAX_MESSAGE_CHARS) + "...");
    }
}
