package io.chronik.security.sasl;

import java.security.InvalidKeyException;
import java.security.MessageDigest;
import java.util.function.Supplier;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;
import org.apache.kafka.common.security.scram.ScramCredential;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.apache.kafka.common.security.scram.internals.ScramMessages.ClientFinalMessage;
import org.apache.kafka.common.security.scram.internals.ScramMessages.ClientFirstMessage;
import org.apache.kafka.common.security.scram.internals.ScramMessages.ServerFinalMessage;
import org.apache.kafka.common.security.scram.internals.ScramMessages.ServerFirstMessage;
import org.jspecify.annotations.Nullable;

/// Wraps Kafka's SCRAM server to also accept the final message of librdkafka before 2.6.1, which repeats the client
/// nonce in front of the combined nonce. Kafka 3.9 accepted that, and Kafka 4 does not. It is safe: the proof
/// covers the message as sent, which contains the combined nonce, so it is valid for this exchange only.
///
/// It also gives a specific reason for user names that are not ASCII, which Kafka only reports as malformed.
final class LenientScramServer implements SaslServer {
    private final SaslServer delegate;
    private final ScramMechanism mechanism;
    private final Supplier<ScramCredential> credential;
    private @Nullable ClientFirstMessage clientFirst;
    private @Nullable ServerFirstMessage serverFirst;
    private boolean proved;

    /// `credential` supplies the user's credential once `delegate` has looked it up.
    LenientScramServer(SaslServer delegate, ScramMechanism mechanism, Supplier<ScramCredential> credential) {
        this.delegate = delegate;
        this.mechanism = mechanism;
        this.credential = credential;
    }

    @Override
    public byte[] evaluateResponse(byte[] message) throws SaslException {
        ClientFirstMessage first = clientFirst;
        ServerFirstMessage challenge = serverFirst;
        if (first == null || challenge == null) {
            for (byte each : message) if (each < 0) throw new SaslException(SaslExchange.NOT_ASCII);
            byte[] sent = delegate.evaluateResponse(message);
            clientFirst = new ClientFirstMessage(message);
            serverFirst = new ServerFirstMessage(sent);
            return sent;
        }
        ClientFinalMessage last = new ClientFinalMessage(message);
        return last.nonce().equals(first.nonce() + challenge.nonce())
                ? proof(first, challenge, last)
                : delegate.evaluateResponse(message);
    }

    private byte[] proof(ClientFirstMessage first, ServerFirstMessage challenge, ClientFinalMessage last)
            throws SaslException {
        ScramCredential known = credential.get();
        ScramFormatter formatter = PasswordVerifier.formatter(mechanism);
        try {
            byte[] signature = formatter.clientSignature(known.storedKey(), first, challenge, last);
            if (!MessageDigest.isEqual(formatter.storedKey(signature, last.proof()), known.storedKey()))
                throw new SaslException(SaslExchange.WRONG_PROOF);
            proved = true;
            return new ServerFinalMessage(null, formatter.serverSignature(known.serverKey(), first, challenge, last))
                    .toBytes();
        } catch (InvalidKeyException e) {
            throw new SaslException(SaslExchange.WRONG_PROOF, e);
        }
    }

    @Override
    public boolean isComplete() {
        return proved || delegate.isComplete();
    }

    @Override
    public String getMechanismName() {
        return delegate.getMechanismName();
    }

    @Override
    public String getAuthorizationID() {
        return delegate.getAuthorizationID();
    }

    @Override
    public @Nullable Object getNegotiatedProperty(String name) {
        return delegate.getNegotiatedProperty(name);
    }

    @Override
    public byte[] unwrap(byte[] incoming, int offset, int length) throws SaslException {
        return delegate.unwrap(incoming, offset, length);
    }

    @Override
    public byte[] wrap(byte[] outgoing, int offset, int length) throws SaslException {
        return delegate.wrap(outgoing, offset, length);
    }

    @Override
    public void dispose() throws SaslException {
        delegate.dispose();
    }
}
