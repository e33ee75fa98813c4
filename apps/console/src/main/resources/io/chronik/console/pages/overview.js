import { useData } from "../api.js";
import { Chart } from "../chart.js";
import { bytes, chronik, roughly, some, span as timeSpan } from "../format.js";
import { Command, Loaded, Notice, Soft, Stack } from "../parts.js";
import { tags, view } from "../view.js";
import { ReplicationOffer } from "./balancing.js";
import { GroupLink } from "./lag.js";

const { code, div, h1, p, span, strong } = tags;
const perSecond = (value) => `${bytes(value)}/s`;

/** The first page of /v1/groups. */
const CHECKED_GROUPS = 50;

const CHARTS = [
  ["Records in", "recordsIn", (value) => `${roughly(value)}/s`],
  ["Bytes in", "bytesIn", perSecond],
  ["Bytes out", "bytesOut", perSecond],
  [
    "fsync p99, slowest node",
    "fsyncP99Ms",
    (value) => (value < 1000 ? `${roughly(value)} ms` : `${roughly(value / 1000)} s`),
  ],
  ["Under-replicated partitions", "underReplicated", roughly],
  ["Free space, fullest disk", "diskFreeBytes", bytes],
];
const STATES = { healthy: ["good", "Healthy"], degraded: ["warn", "Degraded"], "at risk": ["bad", "Unhealthy"] };

function Health({ health, nodes, topics, partitions }) {
  const [tone, word] = STATES[health.status];
  const well = `${some(nodes, "node")}, ${some(topics, "topic")}, ${some(partitions, "partition")}; every replica is in sync`;
  return p(
    { class: `notice health ${tone}`, role: "status" },
    strong(word),
    " ",
    span(health.reasons.join("; ") || well),
  );
}

/** The text has a command between backticks. */
const Upgrade = (text) => Notice("soft", ...text.split("`").map((part, i) => (i % 2 ? code(part) : part)));

const Behind = (groups = []) =>
  groups
    .filter((group) => group.trend === "growing" && group.lagSeconds >= 10)
    .sort((one, other) => other.lagSeconds - one.lagSeconds)
    .slice(0, 3)
    .map((group) =>
      Notice("warn", "Group ", GroupLink(group), ` is ${timeSpan(group.lagSeconds)} behind, and its lag is growing`),
    );

const Overview = view(({ query, session }) => {
  const overview = useData("overview");
  const groups = useData("groups");
  return Stack(
    h1("Overview"),
    Loaded(overview, (data) => [
      !overview.error && Health(data),
      data.upgrade && Upgrade(data.upgrade),
      data.topicsToReplicate > 0 && ReplicationOffer(data.weakTopics, query, session),
      Behind(groups.data?.groups),
      groups.data?.total > CHECKED_GROUPS &&
        Soft(`Only the first ${CHECKED_GROUPS} of ${some(groups.data.total, "group")} are checked for lag here.`),
      data.history &&
        data.topics === 0 &&
        Notice("soft", "There are no topics yet. Run ", code(chronik("demo")), " to create sample data."),
      data.history &&
        div(
          { class: "cards" },
          CHARTS.map(([title, field, format]) => Chart({ title, field, format, steps: data.history })),
        ),
      data.history === null &&
        Soft("These counts include only what you are authorized to see. The charts need DESCRIBE on the cluster."),
    ]),
    Command(chronik("cluster health")),
  );
});

export default { path: "", title: "Overview", key: "o", group: "Cluster", order: 10, list: Overview };
