package io.chronik.base;

/// The kinds of state that clients can add to a node's heap. Each has its own limit, a percentage of the smallest
/// heap in the cluster, so that filling one does not block the others (`docs/design/requests.md`).
public enum MemoryKind {
    TOPICS("topics", "topics and partitions", 30, "Delete topics"),
    CONFIGS("configs", "topic and group configs", 3, "Remove configs"),
    ACLS("acls", "ACLs", 4, "Delete ACLs"),
    USERS("users", "SCRAM users and quotas", 2, "Delete users or quotas"),
    TOKENS("tokens", "delegation tokens and logins", 1, "Expire tokens or revoke logins"),
    GROUPS("groups", "groups, their members and offsets", 10, "Delete groups or offsets"),
    TRANSACTIONS("transactions", "transactional ids", 3, "Lower transactional.id.expiration.ms"),
    SCHEMAS("schemas", "schemas and subjects", 10, "Delete subjects permanently"),
    PRODUCERS("producers", "idempotent producers", 15, "Reuse producers (idle ones are dropped after 5 minutes)"),
    QUEUES("queues", "share partitions and share sessions", 10, "Run fewer share consumers, or delay fewer records"),
    CLIENTS("clients", "the list of clients and their metrics", 2, "Subscribe to fewer client metrics"),
    FETCH_SESSIONS("fetch.sessions", "fetch sessions", 3, "Run fewer consumers"),
    INDEXES("indexes", "the indexes of active segments", 4, "Lower segment.bytes");

    private final String key;
    private final String contents;
    private final double defaultPercent;
    private final String remedy;

    MemoryKind(String key, String contents, double defaultPercent, String remedy) {
        this.key = key;
        this.contents = contents;
        this.defaultPercent = defaultPercent;
        this.remedy = remedy;
    }

    /// The kind's name in settings and metrics.
    public String key() {
        return key;
    }

    public String setting() {
        return "chronik.memory." + key + ".percent";
    }

    public double defaultPercent() {
        return defaultPercent;
    }

    /// False where the node degrades at the limit, and clients see no error.
    public boolean rejectsClients() {
        return this != CLIENTS && this != FETCH_SESSIONS && this != INDEXES;
    }

    /// What it counts, as a plural for messages.
    public String contents() {
        return contents;
    }

    /// How to free some of it, as the start of a sentence.
    String remedy() {
        return remedy;
    }
}
