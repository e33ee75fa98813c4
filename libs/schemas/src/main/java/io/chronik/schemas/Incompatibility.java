package io.chronik.schemas;

/// One reason why a reader schema cannot read all data of a writer schema.
///
/// @param path the field or type, in the format's own notation
/// @param reason what is wrong, in terms of "the new schema" and "the old schema"
/// @param fix a change to the new schema that would resolve it
public record Incompatibility(String path, String reason, String fix) {
    public String message() {
        return path + ": " + reason + ". " + fix + ".";
    }
}
