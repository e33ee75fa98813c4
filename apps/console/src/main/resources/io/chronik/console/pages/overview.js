import { useData } from "../api.js";
import { Chart } from "../chart.js";
import {
  bytes,
  bytesPerSecond,
  chronik,
  count,
  oneLine,
  perSecond,
  roughly,
  some,
  span as timeSpan,
} from "../format.js";
import { List } from "../list.js";
import { Command, Facts, Loaded, Notice, Row, Soft, Stack, Toned } from "../parts.js";
import { href } from "../place.js";
import { tags, view } from "../view.js";
import { ReplicationOffer } from "./balancing.js";
import { GroupLink } from "./lag.js";
import { NODE_FIGURES, NodeLink } from "./node-parts.js";

const { a, code, div, h1, p, span, strong } = tags;

/** The first page of /v1/groups. */
const CHECKED_GROUPS = 50;

const CHARTS = [
  ["Records in", "recordsIn", perSecond],
  ["Bytes in", "bytesIn", bytesPerSecond],
  ["Bytes out", "bytesOut", bytesPerSecond],
  [
    "fsync p99, slowest node",
    "fsyncP99Ms",
    (value) => (value < 1000 ? `${roughly(value)} ms` : `${roughly(value / 1000)} s`),
  ],
  ["Under-replicated partitions", "underReplicated", roughly],
  ["Free space, fullest disk", "diskFreeBytes", bytes],
];
const STATES = { healthy: ["good", "Healthy"], degraded: ["warn", "Degraded"], "at risk": ["bad", "Unhealthy"] };

function Health({ health }) {
  const [tone, word] = STATES[health.status];

  return p(
    { class: `notice health ${tone}`, role: "status" },
    strong(word),
    " ",
    span(health.reasons.join("; ") || "Every node is active, and every replica is in sync"),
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

const sumIfKnown = (values) =>
  values.some((value) => value == null) ? null : values.reduce((sum, value) => sum + value, 0);
const Trouble = (tone, value) => Toned(value > 0 ? tone : "", count(value));

function Counts({ members, controller, topics, internalTopics, partitions, offline, underReplicated }, groups) {
  const active = members.filter(({ fenced }) => !fenced);
  const versions = [...new Set(members.flatMap(({ version }) => version ?? []))].sort();
  return div(
    { class: "card counts" },
    Facts({
      "Active nodes": a({ href: href(["nodes"]) }, `${active.length} of ${members.length}`),
      Controller: controller === null ? Toned("bad", "none") : `node ${controller}`,
      Version: Toned(versions.length > 1 ? "warn" : "", versions.join(", ") || "–"),
      Topics: [
        a({ href: href(["topics"]) }, count(topics - internalTopics)),
        internalTopics > 0 && Toned("soft", ` + ${internalTopics} internal`),
      ],
      Partitions: count(partitions),
      "Without a leader": Trouble("bad", offline),
      "Under-replicated": Trouble("warn", underReplicated),
      // The groups of an offline coordinator are not listed.
      Groups: offline > 0 || groups === null ? "–" : a({ href: href(["groups"]) }, count(groups)),
      "Size with replicas": bytes(sumIfKnown(members.map(({ sizeBytes }) => sizeBytes))),
    }),
  );
}

function Members({ members, controller }) {
  const State = ({ id, fenced }) => [
    fenced ? Toned("bad", "fenced") : Toned("good", "active"),
    id === controller && Toned("badge soft", "controller"),
  ];
  return List("Nodes", members, [["Node", NodeLink, null, "id"], ["State", State, null, "fenced"], ...NODE_FIGURES], {
    order: "id",
  });
}

function Charts({ members, history }) {
  const silent = members.filter(({ vitals }) => !vitals);
  // A fenced node has no traffic.
  const current = silent.every(({ fenced }) => fenced);
  return [
    silent.length > 0 &&
      history.length > 0 &&
      Notice("warn", `The charts leave out node ${silent.map(({ id }) => id).join(", ")}.`),
    div(
      { class: "cards" },
      CHARTS.map(([title, field, format]) => Chart({ title, field, format, current, steps: history })),
    ),
  ];
}

const Cluster = view(({ data, query, session }) => {
  const groups = useData("groups");
  const shareGroups = useData("share-groups?limit=1");
  const [consumer, share] = [groups, shareGroups].map((loaded) => (loaded.error ? null : loaded.data));
  return [
    data.upgrade && Upgrade(data.upgrade),
    data.topicsToReplicate > 0 && ReplicationOffer(data.weakTopics, query, session),
    Behind(consumer?.groups),
    consumer?.total > CHECKED_GROUPS &&
      Soft(
        `Only the first ${CHECKED_GROUPS} of ${some(consumer.total, "group")} are checked for lag here. `,
        a({ href: href(["groups"], { sort: "-lag" }) }, "Sort all by lag"),
      ),
    data.history &&
      data.topics === 0 &&
      Notice("soft", "There are no topics yet. Run ", code(chronik("demo")), " to create sample data."),
    Counts(data, sumIfKnown([consumer?.total, share?.total])),
    Members(data),
    data.history
      ? Charts(data)
      : Soft("These counts include only what you are authorized to see. Sizes and rates need DESCRIBE on the cluster."),
  ];
});

const Overview = view(({ query, session }) => {
  const overview = useData("overview", { live: true });
  return Stack(
    Row(h1("Overview"), overview.data?.clusterId && Soft(`Cluster ${oneLine(overview.data.clusterId)}`)),
    Loaded(overview, (data) => [
      Health(data),
      data.members
        ? Cluster({ data, query, session })
        : Soft(
            "This node cannot tell the cluster's current state, so it shows no figures. Try another node's console.",
          ),
    ]),
    Command(chronik("cluster health")),
  );
});

export default { path: "", title: "Overview", key: "o", group: "Cluster", order: 10, list: Overview };
