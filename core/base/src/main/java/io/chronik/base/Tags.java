package io.chronik.base;

/// The numbers of all tagged fields that Chronik adds to Kafka's messages and records, far above Kafka's own. A
/// number is never reused, also not that of a removed feature, and an incompatible change of a format needs a new one.
public final class Tags {

    // Requests from clients, in DescribeCluster. Nodes send some of them to each other too.
    public static final int REGISTRY = 30_041;
    public static final int LINKS = 30_050;
    public static final int BALANCING = 30_055;
    public static final int TRASH = 30_058;
    public static final int LINK_SOURCE_READ = 30_062;
    public static final int REDRIVE = 30_063;
    public static final int QUEUE_STATUS = 30_067;
    public static final int CLIENT_LIST = 30_071;
    public static final int STORE_OWNER = 30_082;
    public static final int BACKUP = 30_084;
    public static final int RESTORE = 30_087;
    public static final int STORAGE_STATUS = 30_090;
    public static final int SQL = 30_100;
    public static final int PARQUET_COPIES = 30_103;
    public static final int TIME_LIMITS = 30_106;
    public static final int QUERY_CUT = 30_107;
    public static final int SEARCH = 30_110;
    public static final int SEARCH_LOGS = 30_112;
    public static final int SCRUB = 30_122;
    public static final int HOLDS = 30_161;
    public static final int ICEBERG = 30_200;
    public static final int ICEBERG_FILES = 30_203;
    public static final int WEAK_TOPICS = 30_220;
    public static final int IDENTITY = 30_280;
    public static final int DISK_STATUS = 30_310;
    public static final int COSTS = 30_314;
    public static final int LOSSES = 30_330;
    public static final int LINK_ACCESS = 30_340;

    // Requests between nodes, in DescribeCluster on the internal listener.
    public static final int PEER_REGISTRY = 30_042;
    public static final int PEER_LINK_BARRIER = 30_052;
    public static final int PEER_LINK_PROGRESS = 30_053;
    public static final int PEER_CLUSTER_QUERY = 30_060;
    public static final int PEER_REDRIVE = 30_064;
    public static final int PEER_SHARE_RESET = 30_075;
    public static final int PEER_BACKUP = 30_085;
    public static final int PEER_STORAGE_STATUS = 30_091;
    public static final int PEER_LEADER_LOGS = 30_104;
    public static final int PEER_QUERY_CUT = 30_108;
    public static final int PEER_SEARCH = 30_111;
    public static final int PEER_COMPARISON = 30_123;
    public static final int PEER_REPAIR = 30_130;
    public static final int PEER_VOTER_STATUS = 30_140;
    public static final int PEER_PING = 30_141;
    public static final int PEER_CLOCK = 30_150;
    public static final int PEER_HOLDS = 30_162;
    public static final int PEER_QUERY_HOLDS = 30_163;
    public static final int PEER_HELD_BYTES = 30_164;
    public static final int PEER_USAGE = 30_267;
    public static final int PEER_CUT = 30_170;
    public static final int PEER_LINK_KEY = 30_190;
    public static final int PEER_ICEBERG = 30_201;
    public static final int PEER_ICEBERG_WRITE = 30_202;
    public static final int PEER_LIVE_KEYS = 30_243;
    public static final int PEER_EPOCHS = 30_245;
    public static final int PEER_DISK_STATUS = 30_311;
    public static final int PEER_UNDO_OUTLOOK = 30_313;
    public static final int PEER_COSTS = 30_315;

    // Requests to the controller, in the same way.
    public static final int DECIDE_LINK = 30_051;
    public static final int DECIDE_TRASH = 30_059;
    public static final int DECIDE_COPY = 30_081;
    public static final int DECIDE_STORE_CLAIM = 30_083;
    public static final int DECIDE_LOADED = 30_088;
    public static final int DECIDE_RESTORE = 30_089;
    public static final int DECIDE_IDENTITY = 30_281;
    public static final int DECIDE_LOSS = 30_331;

    // Additions to Kafka's own messages and records.
    public static final int REQUESTER = 30_017;
    public static final int IDEMPOTENCY_KEY = 30_018;
    public static final int MARKER_STAMP = 30_027;
    public static final int HISTORY = 30_040;
    public static final int DISK_REPORT = 30_056;
    public static final int TOPOLOGY_DESCRIPTION = 30_070;
    public static final int SHARE_STAMP = 30_073;
    public static final int SHARE_EXTENSION = 30_074;
    public static final int SHARE_REPLACED_EPOCH = 30_076;
    public static final int SHARE_HISTORY = 30_077;
    public static final int PRODUCER_STATE = 30_095;
    public static final int CLEAN_EPOCH = 30_120;
    public static final int LOG_ENDS = 30_121;
    public static final int LOG_START = 30_124;
    public static final int PARTITION_EPOCH = 30_125;
    public static final int NODE_CONDITION = 30_142;
    public static final int SHARE_PEEK = 30_160;
    public static final int COMMIT_TIME = 30_171;
    public static final int SETTLED_OFFSET = 30_240;
    public static final int COMPACTION_LEVEL = 30_241;
    public static final int PURGE_LIMIT = 30_242;
    public static final int LEADER_EPOCHS = 30_244;
    public static final int COMPACTION_USED_END = 30_246;
    public static final int RETAINED_BYTES = 30_250;
    public static final int COMPACTED_SIZE = 30_251;
    public static final int MEMBER_CALL = 30_210;
    public static final int COMMIT_MARK = 30_211;
    public static final int OTHER_HISTORY = 30_212;
    public static final int OWN_CONFIGS = 30_295;

    private Tags() {}
}
