package io.chronik.sql.child;

import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// The main class of every child that runs DuckDB. Its arguments are the URL of DuckDB's jar, the real main class,
/// and the arguments of that class.
///
/// DuckDB's driver unpacks its native library whenever it finds it as a resource, and only otherwise uses
/// `java.library.path`. So the driver, and this module with it, is loaded by a class loader that hides the
/// resource.
public final class EngineLauncher extends URLClassLoader {
    static {
        registerAsParallelCapable();
    }

    private EngineLauncher(URL... jars) {
        super(jars, EngineLauncher.class.getClassLoader());
    }

    public static void main(String[] arguments) throws IOException, ReflectiveOperationException {
        URL module = EngineLauncher.class.getProtectionDomain().getCodeSource().getLocation();
        ClassLoader loader = new EngineLauncher(module, URI.create(arguments[0]).toURL());
        Thread.currentThread().setContextClassLoader(loader);
        Object rest = Arrays.copyOfRange(arguments, 2, arguments.length);
        loader.loadClass(arguments[1]).getMethod("main", String[].class).invoke(null, rest);
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith("org.duckdb.") && !name.startsWith("io.chronik.sql."))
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
