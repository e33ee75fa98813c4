package io.chronik.cli.schema;

import io.chronik.admin.schema.RegistryClient;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// Accepts a schema version on the command line: a positive number, or `latest`.
public final class VersionConverter implements ITypeConverter<String> {
    public static final String LABEL = "N|latest";

    @Override
    public String convert(String written) {
        if (written.equals(RegistryClient.LATEST) || written.matches("[1-9][0-9]{0,8}")) return written;
        throw new TypeConversionException("a version is a positive number or latest, not " + written);
    }
}
