package io.chronik.groups.coordinator;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.coordinator.group.GroupCoordinator;

/// The real coordinator, except that the next call of some methods throws.
final class FaultyLibrary {
    private final Set<String> faults = ConcurrentHashMap.newKeySet();

    GroupCoordinator around(GroupCoordinator real) {
        return (GroupCoordinator) Proxy.newProxyInstance(
                GroupCoordinator.class.getClassLoader(), new Class<?>[] {GroupCoordinator.class}, (_, method, args) -> {
                    if (faults.remove(method.getName())) throw new IllegalStateException("a fault of this test");
                    try {
                        return method.invoke(real, args);
                    } catch (InvocationTargetException thrown) {
                        throw thrown.getCause();
                    }
                });
    }

    void failNext(String method) {
        faults.add(method);
    }

    /// False when the call has come.
    boolean waitsFor(String method) {
        return faults.contains(method);
    }
}
