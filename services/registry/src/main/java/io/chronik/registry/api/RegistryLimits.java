package io.chronik.registry.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.registry.state.SchemaContent;
import io.chronik.registry.state.SubjectName;
import io.chronik.schemas.SchemaLimits;

/// The limits of requests. [SchemaLimits] has those of a schema's text.
public final class RegistryLimits {
    /// A request's body. It leaves room for the largest schema with every quote and line break escaped.
    public static final int MAX_BODY_CHARS = 4 * 1024 * 1024;

    /// The names, values and brackets in a request's body, each of which takes heap when it is parsed.
    public static final int MAX_BODY_TOKENS = 100_000;

    /// A subject with its context, a reference's name, or a compatibility group, in UTF-8.
    public static final int MAX_NAME_BYTES = 1024;

    /// A schema's metadata, and its rule set, each as JSON in UTF-8.
    public static final int MAX_CONTRACT_BYTES = 128 * 1024;

    /// The versions of one subject, including soft-deleted ones.
    public static final int MAX_VERSIONS = 10_000;

    /// One page of `GET /schemas`.
    public static final int MAX_LISTING_CHARS = 16 * 1024 * 1024;

    /// The incompatibilities, and the warnings, that one response lists.
    public static final int MAX_MESSAGES = 50;

    private RegistryLimits() {}

    /// Rejects a name that a subject cannot be created with.
    static void checkSubject(SubjectName subject) {
        if (subject.isContext()) {
            throw ErrorCode.INVALID_SUBJECT.because("The subject is empty. Use a name such as 'orders-value'.");
        }
        checkSubjectOrContext(subject);
    }

    static void checkSubjectOrContext(SubjectName subject) {
        String text = subject.qualified();
        checkName(text, "The subject", ErrorCode.INVALID_SUBJECT);
        String name = subject.name();
        // Either would let two different subjects have the same qualified name, and so the same ACLs.
        if (SubjectName.isQualified(name) || subject.context().contains(":")) {
            throw ErrorCode.INVALID_SUBJECT.because(
                    "Subject '" + text + "' names more than one context. Write it as ':.context:subject'.");
        }
        if (name.startsWith(Exchange.ALL_CONTEXTS) || name.equals("__GLOBAL") || name.equals("__EMPTY")) {
            throw ErrorCode.INVALID_SUBJECT.because("Subject '" + text + "' is reserved. Use another name.");
        }
    }

    static void checkName(String name, String what, ErrorCode error) {
        checkSize(name, MAX_NAME_BYTES, what, error);
        if (name.chars().anyMatch(Character::isISOControl)) {
            throw error.because(what + " contains a control character. Remove it.");
        }
    }

    /// Checks the size, and rejects text that UTF-8 cannot hold, which would not be stored as it was sent.
    static void checkSize(String text, int maxBytes, String what, ErrorCode error) {
        int sizeBytes = text.getBytes(UTF_8).length;
        if (sizeBytes > maxBytes) {
            throw error.because(what + " has " + sizeBytes + " bytes, but the limit is " + maxBytes + ".");
        }
        if (!UTF_8.newEncoder().canEncode(text)) {
            throw (error == ErrorCode.SCHEMA_TOO_LARGE ? ErrorCode.INVALID_SCHEMA : error)
                    .because(what + " is not valid Unicode: it contains half of a surrogate pair.");
        }
    }

    static void checkContent(SchemaContent content) {
        checkSize(content.text(), SchemaLimits.MAX_SCHEMA_BYTES, "The schema", ErrorCode.SCHEMA_TOO_LARGE);
        checkSize(content.metadata(), MAX_CONTRACT_BYTES, "The metadata", ErrorCode.SCHEMA_TOO_LARGE);
        checkSize(content.ruleSet(), MAX_CONTRACT_BYTES, "The rule set", ErrorCode.SCHEMA_TOO_LARGE);
    }
}
