// What the page of a streams group has in addition: its members' tasks, and a drawing of its topology.
import { pathOf, useData } from "../api.js";
import { chronik, oneLine } from "../format.js";
import { Command, Loaded, Notice, Soft, Table } from "../parts.js";
import { href } from "../place.js";
import { tags, view } from "../view.js";

const { a, div, g, h2, path, rect, section, svg, text, title } = tags;
// In pixels. CHAR is the width of a character of the names' font.
const [CHAR, HEIGHT, PADDING, GAP_X, GAP_Y, BOW] = [7.3, 40, 10, 16, 22, 30];
const MAX_CHARS = 48;
const CAPTIONS = { input: "topic", output: "topic", store: "state store", changelog: "changelog topic" };
const TOPICS = ["input", "output", "changelog"];

/** Generated names differ at their end, so a long one loses its middle. */
function shortened(name) {
  const chars = [...oneLine(name)];
  const half = MAX_CHARS / 2;
  return (chars.length <= MAX_CHARS ? chars : [...chars.slice(0, half), "…", ...chars.slice(1 - half)]).join("");
}

/** Maps "KIND TOPIC" to the subtopologies in which the topic is of that kind. */
function usesOf(parts) {
  const uses = parts.flatMap(({ subtopology, nodes }) =>
    subtopology === null ? [] : nodes.map(({ kind, name }) => [`${kind} ${name}`, subtopology]),
  );
  return Map.groupBy(uses, ([key]) => key);
}

/** A topic that connects two subtopologies says where its other end is. */
function captionOf({ kind, name }, uses) {
  const [opposite, direction] = { input: ["output", "from"], output: ["input", "to"] }[kind] ?? [];
  const ends = uses.get(`${opposite} ${name}`)?.map(([, subtopology]) => subtopology);
  return ends ? shortened(`topic ${direction} subtopology ${ends.join(", ")}`) : (CAPTIONS[kind] ?? kind);
}

/** One centred row for each depth. Within a row, a node keeps close to its predecessors. */
function layOut(nodes, uses) {
  const boxes = nodes.map((node) => {
    const [label, caption] = [shortened(node.name), captionOf(node, uses)];
    return { ...node, label, caption, width: CHAR * Math.max(label.length, 0.85 * caption.length) + 2 * PADDING };
  });
  let half = 0;
  for (const [depth, row] of Map.groupBy(boxes, (box) => box.depth)) {
    let left = -(row.reduce((sum, box) => sum + box.width + GAP_X, 0) - GAP_X) / 2;
    half = Math.max(half, -left);
    for (const box of row.toSorted((one, other) => (one.near ?? 0) - (other.near ?? 0))) {
      Object.assign(box, { x: left + box.width / 2, y: depth * (HEIGHT + GAP_Y) });
      box.successors.forEach((index) => (boxes[index].near = box.x));
      left += box.width + GAP_X;
    }
  }
  return { boxes, half: half + BOW, height: (boxes.at(-1)?.y ?? 0) + HEIGHT };
}

/** An edge that skips rows goes around them, at the side of the drawing. */
function Edge(from, to, half) {
  const kind = ["store", "changelog"].includes(to.kind) ? "edge state" : "edge";
  if (to.depth === from.depth + 1) {
    const [top, middle] = [from.y + HEIGHT, to.y - GAP_Y / 2];
    const curve = `M${from.x},${top} C${from.x},${middle} ${to.x},${middle} ${to.x},${to.y - 5} V${to.y}`;
    return path({ class: kind, d: `${curve} m-4,-5 l4,5 l4,-5` });
  }
  const side = (from.x + to.x < 0 ? -1 : 1) * (half - BOW / 2);
  const [below, above] = [from.y + HEIGHT + GAP_Y / 3, to.y - GAP_Y / 2];
  const detour = `M${from.x},${from.y + HEIGHT} V${below} H${side} V${above} H${to.x} V${to.y}`;
  return path({ class: kind, d: `${detour} m-4,-5 l4,5 l4,-5` });
}

function Box({ kind, name, label, caption, x, y, width }) {
  const isTopic = TOPICS.includes(kind);
  const box = g(
    { class: isTopic ? "topic" : kind },
    title(oneLine(name)),
    rect({ x: x - width / 2, y, width, height: HEIGHT, rx: isTopic ? 14 : 4 }),
    text({ class: "caption", x, y: y + 15 }, caption),
    text({ x, y: y + 31 }, label),
  );
  return isTopic ? a({ href: href(["topics", name]) }, box) : box;
}

function Part({ subtopology, nodes }, uses) {
  const heading = subtopology === null ? "Global store" : `Subtopology ${oneLine(subtopology)}`;
  const { boxes, half, height } = layOut(nodes, uses);
  const size = { width: 2 * half, height: height + 2, viewBox: `${-half} -1 ${2 * half} ${height + 2}` };
  return section(
    { class: "card", tabIndex: 0, "aria-label": heading },
    h2(heading),
    svg(
      size,
      boxes.flatMap((box) => box.successors.map((index) => Edge(box, boxes[index], half))),
      boxes.map(Box),
    ),
  );
}

const Topology = view(({ name }) =>
  Loaded(useData(pathOf("group", name, "/topology")), ({ described, parts }) => {
    const uses = usesOf(parts);
    return [
      !described && Soft("The application has not sent a description of its processors, so only its topics are shown."),
      div(
        { class: "topology" },
        parts.map((part) => Part(part, uses)),
      ),
    ];
  }),
);

const tasks = (heading, field) => [heading, (member) => member[field].join(", ") || "–", "wrap"];

/** Why the group gets no tasks, as its members were last told. */
export function NotReady({ state }, timeline) {
  const waiting = timeline.findLast(({ event }) => event === "waiting");
  return state === "NotReady" && waiting && Notice("warn", `No tasks are assigned. ${oneLine(waiting.reason)}`);
}

export const Streams = ({ group, streamsMembers }) => [
  h2("Topology"),
  Topology({ name: group }),
  Command(chronik("group topology", group)),
  h2("Members"),
  Table(
    "Members",
    streamsMembers,
    [
      ["Member", (member) => member.instanceId ?? member.clientId, "wrap"],
      ["Host", ({ host }) => host.replace(/^\//, "")],
      tasks("Active tasks", "activeTasks"),
      tasks("Standby tasks", "standbyTasks"),
      tasks("Warm-up tasks", "warmupTasks"),
    ],
    { empty: "The application is not running." },
  ),
];
