package io.chronik.host.config.loader;

/// A setting as the operator wrote it. `origin` is its source for messages: a file and line, a variable, or a flag.
record RawSetting(String name, String value, String origin) {}
