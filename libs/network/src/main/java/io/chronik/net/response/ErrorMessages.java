package io.chronik.net.response;

import java.lang.reflect.Method;
import java.util.Collection;
import org.apache.kafka.common.protocol.Message;

/// Truncates the error messages in a response. They quote client input, and one name can already be as long as the
/// protocol's limit for a string (32,767 bytes), which would make the response impossible to encode.
public final class ErrorMessages {
    private static final int MAX_CHARS = 1_000;

    private ErrorMessages() {}

    /// Truncates every long `errorMessage` inside `message`. Returns false if there was none.
    public static boolean cut(Message message) {
        try {
            boolean cut = false;
            for (Method method : message.getClass().getMethods()) {
                if (method.getParameterCount() > 0) continue;
                if (method.getName().equals("errorMessage")) cut |= cutOwn(message, method);
                else if (Collection.class.isAssignableFrom(method.getReturnType())
                        && method.invoke(message) instanceof Collection<?> elements)
                    for (Object element : elements) if (element instanceof Message part) cut |= cut(part);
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
