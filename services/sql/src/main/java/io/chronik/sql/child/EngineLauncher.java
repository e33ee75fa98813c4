package io.chronik.sql.child;

import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The main class of every child that runs DuckDB. Its arguments are the URL of DuckDB's jar, the real main class,
/// and the arguments of that class.
///
/// DuckDB's driver unpacks its native library whenever it finds it as a resource, and only otherwise uses
/// `java.library.path`. So the driver is loaded by a class loader that hides the resource, and with it this module and
/// that of the main class.
public final class EngineLauncher extends URLClassLoader {
    static {
        registerAsParallelCapable();
    }

    /// Left to the parent, because the dialect that it loads must see the same classes.
    private static final List<String> SHARED = List.of("io.chronik.sql.message.", "io.chronik.sql.protocol.");

    private final List<String> prefixes;

    private EngineLauncher(List<String> prefixes, URL... jars) {
        super(jars, EngineLauncher.class.getClassLoader());
        this.prefixes = prefixes;
    }

    public static void main(String[] arguments) throws IOException, ReflectiveOperationException {
        Class<?> main = Class.forName(arguments[1], false, EngineLauncher.class.getClassLoader());
        ClassLoader loader = new EngineLauncher(
                List.of("org.duckdb.", prefixOf(EngineLauncher.class), prefixOf(main)),
                jarOf(EngineLauncher.class),
                jarOf(main),
                URI.create(arguments[0]).toURL());
        Thread.currentThread().setContextClassLoader(loader);
        Object rest = Arrays.copyOfRange(arguments, 2, arguments.length);
        loader.loadClass(arguments[1]).getMethod("main", String[].class).invoke(null, rest);
    }

    /// `io.chronik.MODULE.`
    private static String prefixOf(Class<?> type) {
        return type.getName().substring(0, type.getName().indexOf('.', "io.chronik.".length()) + 1);
    }

    private static URL jarOf(Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation();
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (prefixes.stream().noneMatch(name::startsWith) || SHARED.stream().anyMatch(name::startsWith))
            return super.loadClass(name, resolve);
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            return loaded != null ? loaded : findClass(name);
        }
    }

    @Override
    public @Nullable URL getResource(String name) {
        return name.startsWith("libduckdb_java") ? null : super.getResource(name);
    }
}
