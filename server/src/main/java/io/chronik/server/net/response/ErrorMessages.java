package io.chronik.server.net.response;

import java.lang.reflect.Method;
import java.util.Collection;
import org.apache.kafka.common.protocol.Message;

/// Messages about errors quote what the client has sent, and a name alone may be as long as any text of the protocol
/// (32,767 bytes): then the answer can't be written.
public final class ErrorMessages {
    private static final int MAX_CHARS = 1_000;

    private ErrorMessages() {}

    /// Cuts every long `errorMessage` inside `message`. False: there was none.
    public static boolean cut(Message message) {
        try {
            boolean cut = false;
            for (Method method : message.getClass().getMethods()) {
                if (method.getParameterCount() > 0) continue;
                if (method.getName().equals("errorMessage")) cut |= cutOwn(message, method);
                else if (Collection.class.isAssignableFrom(method.getReturnType()))
                    for (Object element : (Collection<?>) method.invoke(message))
                        if (element instanceof Message part) cut |= cut(part);
            }
            return cut;
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("not a generated Kafka message class: " + message.getClass(), e);
        }
    }

    private static boolean cutOwn(Message message, Method getter) throws ReflectiveOperationException {
        if (!(getter.invoke(message) instanceof String text) || text.length() <= MAX_CHARS) return false;
        message.getClass()
                .getMethod("setErrorMessage", String.class)
                .invoke(message, text.substring(0, MAX_CHARS) + "...");
        return true;
    }
}
