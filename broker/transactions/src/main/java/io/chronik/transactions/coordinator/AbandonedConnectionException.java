package io.chronik.transactions.coordinator;

import org.apache.kafka.common.errors.NetworkException;

/// An EndTxn was not carried out, because its producer has used a newer connection since. Close the connection: a
/// producer that does wait for the response then repeats the request on a new one.
public final class AbandonedConnectionException extends NetworkException {
    private static final long serialVersionUID = 1;

    AbandonedConnectionException() {
        super("EndTxn arrived after its producer had moved to a newer connection");
    }
}
