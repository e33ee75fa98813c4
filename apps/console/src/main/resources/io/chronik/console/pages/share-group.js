import { pathOf, useData } from "../api.js";
import { chronik, count, oneLine, some, span } from "../format.js";
import { Field, needs } from "../forms.js";
import { List } from "../list.js";
import { Button, Command, Facts, Loaded, Notice, Row, Soft, Stack, Tabs } from "../parts.js";
import { amend, go, href } from "../place.js";
import { tags, view } from "../view.js";
import { GroupDeletion, OffsetLink, PARTITION, Reset } from "./group.js";
import { recordColumns, withCounts } from "./queue-parts.js";
import { deadLetters } from "./redrive.js";
import { Settings } from "./settings.js";

const { div, h1, h2 } = tags;
const MAX_NOTICES = 5;
const DEAD_LETTER_TOPIC = "errors.deadletterqueue.topic.name";
const host = (member) => member.host?.replace(/^\//, "") ?? "–";

const problemsOf = ({ topic, partition, error, stall, notes }) => [
  error && ["bad", `${topic}-${partition} has no figures, and the totals leave it out: ${error}`],
  stall && ["bad", `${topic}-${partition} is stalled: ${stall}`],
  ...notes.map((note) => ["warn", `${topic}-${partition}: ${note}`]),
];

function Problems({ partitions }) {
  const problems = partitions.flatMap(problemsOf).filter(Boolean);
  const more = problems.length - MAX_NOTICES;
  return [
    problems
      .toSorted(([one], [other]) => (other === "bad") - (one === "bad"))
      .slice(0, MAX_NOTICES)
      .map(([tone, text]) => Notice(tone, oneLine(text))),
    more > 0 && Soft(`${count(more)} more are not shown.`),
  ];
}

const Summary = (group) =>
  div(
    { class: "card" },
    Facts({
      Waiting: count(group.records?.waiting),
      "In flight": count(group.records?.inFlight),
      "Backing off": count(group.records?.backingOff),
      Delayed: count(group.records?.delayed),
      Dead: count(group.records?.dead),
      "Oldest unfinished": span(group.lagSeconds),
      State: group.state,
      Members: group.members,
      Coordinator: `node ${group.coordinatorId}`,
    }),
  );

const Partitions = ({ group }) => [
  List(
    "Partitions",
    group.partitions.map(withCounts),
    [
      ...PARTITION,
      ["Start offset", (row) => OffsetLink(row, row.startOffset), "number", "startOffset"],
      ...recordColumns(group.partitions.map(withCounts)),
    ],
    { empty: "The group has not consumed a topic that you are authorized to see." },
  ),
  h2("Members"),
  List(
    "Members",
    group.consumers,
    [
      ["Client", ({ clientId }) => clientId, "wrap", "clientId"],
      ["Host", host, null, "host"],
      ["Member", ({ memberId }) => memberId, "wrap", "memberId"],
      ["Assignment", ({ assignment }) => assignment.join(" ") || "–", "wrap", "assignment"],
    ],
    { id: "members", empty: "No consumer is running." },
  ),
  Command(chronik("group describe", group.group)),
];

function InFlight({ group, nowMs, query }) {
  const all = group.partitions.flatMap(({ topic, partition, holds }) =>
    holds.map((hold) => ({ topic, partition, ...hold })),
  );
  const size = ({ firstOffset, lastOffset }) => lastOffset - firstOffset + 1;
  const unlisted = (group.records?.inFlight ?? 0) - all.reduce((sum, hold) => sum + size(hold), 0);
  const offset = query.offset ? Number(query.offset) : null;
  const holds = all.filter((hold) => offset === null || (hold.firstOffset <= offset && offset <= hold.lastOffset));
  return [
    Field("Offset", {
      type: "number",
      min: 0,
      defaultValue: query.offset,
      onInput: (event) => amend({ offset: event.target.value, skip: null }),
    }),
    List(
      "Records in flight",
      holds,
      [
        ...PARTITION,
        ["First offset", (hold) => OffsetLink(hold, hold.firstOffset), "number", "firstOffset"],
        ["Records", (hold) => count(size(hold)), "number"],
        ["Delivery", ({ deliveryCount }) => deliveryCount, "number", "deliveryCount"],
        ["Client", ({ clientId }) => clientId ?? "has left the group", "wrap", "clientId"],
        ["Host", host, null, "host"],
        ["Member", ({ memberId }) => memberId, "wrap", "memberId"],
        ["Lock expires in", ({ expiresMs }) => span(Math.max(0, expiresMs - nowMs) / 1000), "number", "expiresMs"],
      ],
      { empty: offset === null ? "No consumer holds a record." : "No consumer is listed for this offset." },
    ),
    unlisted > 0 && Soft(`Not listed: ${some(unlisted, "record")} in flight at higher offsets.`),
    Command(chronik("group describe", group.group)),
  ];
}

const DeadLetters = view(({ group: { group }, session }) =>
  Loaded(useData(pathOf("group", group, "/configs")), (settings) => {
    const topic = settings.find(({ key }) => key === DEAD_LETTER_TOPIC)?.value;
    return topic
      ? deadLetters(group, topic, session)
      : Notice("soft", `The group keeps no copy of a record that it gives up. To keep one, set ${DEAD_LETTER_TOPIC}.`);
  }),
);

const GroupSettings = ({ group, query, session, may }) =>
  Settings({ kind: "group", name: group.group, query, session, may });

const TABS = new Map([
  [undefined, ["Partitions", Partitions]],
  ["in-flight", ["In flight", InFlight]],
  ["dead-letters", ["Dead letters", DeadLetters]],
  ["settings", ["Settings", GroupSettings]],
]);

export const ShareGroup = view(({ name, tab, query, session }) => {
  const loaded = useData(pathOf("group", name, "/queue"));
  const address = (each) => href(each ? ["groups", name, each] : ["groups", name]);
  const [, content] = TABS.get(tab) ?? TABS.get(undefined);
  return Stack(
    Row(
      h1(oneLine(name)),
      loaded.data && [
        Button("Reset offsets", () => go({ do: "reset", to: "start" })),
        Button("Delete", () => go({ do: "delete" }), needs(session, "DELETE", loaded.data.may)),
      ],
    ),
    Loaded(loaded, ({ group, nowMs, may }) => [
      Problems(group),
      Summary(group),
      Tabs(
        "Share group",
        [...TABS].map(([each, [title]]) => [title, address(each)]),
        address(tab),
      ),
      content({ group, nowMs, query, session, may }),
      query.do === "reset" && Reset({ group, query, allowed: needs(session, "READ", may) }),
    ]),
    query.do === "delete" &&
      GroupDeletion(name, "This deletes the start offsets and the state of the group's records."),
  );
});
