package io.chronik.server.config.loader;

/// One thing that the operator set. `origin` names the place for messages: a file, a variable, a flag.
record RawSetting(String name, String value, String origin) {}
