import { change, useData } from "../api.js";
import { bytes, chronik, count, some } from "../format.js";
import { Action, needs, Opener } from "../forms.js";
import { Loaded, Notice, Row, Soft, Stack, Table } from "../parts.js";
import { href } from "../place.js";
import { tags, view } from "../view.js";

const { h2, progress } = tags;
const TRIGGERS = {
  join: "Rebalancing because a node has joined",
  disk: "Moving replicas off a disk that is filling up",
  operator: "Rebalancing",
};

const rate = (perSecond) => (perSecond > Number.MAX_SAFE_INTEGER ? "full speed" : `${bytes(perSecond)}/s`);
const fromTo = (before, after) => `${count(before)} → ${count(after)}`;

function Progress({ trigger, waitingFor, doneMoves, leftMoves, leftBytes, throttleBytesPerSecond, moving }) {
  const total = doneMoves + leftMoves;
  const counts = `${count(doneMoves)} of ${some(total, "move")} done, ${bytes(leftBytes)} left at ${rate(throttleBytesPerSecond)}`;
  return [
    Notice(
      waitingFor ? "warn" : "soft",
      `${TRIGGERS[trigger] ?? "Changing replication factors"}: `,
      waitingFor ? `waiting, because ${waitingFor}` : counts,
    ),
    total > 0 && progress({ max: total, value: doneMoves, "aria-label": "Moves done" }),
    moving.length > 0 &&
      Table("Moves in progress", moving, [
        ["Partition", ({ topic, partition }) => `${topic}-${partition}`],
        ["Replicas", ({ from, to }) => `${from.join(", ")} → ${to.join(", ")}`],
        ["Size", (move) => bytes(move.bytes), "number"],
      ]),
  ];
}

const Plan = (plan) => [
  Table("Planned load", plan.nodes, [
    ["Node", ({ id }) => id],
    ["Replicas", (node) => fromTo(node.replicasBefore, node.replicasAfter), "number"],
    ["Leaders", (node) => fromTo(node.leadersBefore, node.leadersAfter), "number"],
  ]),
  Soft(
    plan.partitions
      ? `Copies ${some(plan.replicaMoves, "replica")} (${bytes(plan.bytes)}), and changes ${some(plan.leaderChanges, "preferred leader")}.`
      : "The cluster is balanced, so nothing would move.",
  ),
];

const Rebalance = view(() =>
  Action(
    {
      title: "Rebalance the cluster",
      verb: "Rebalance",
      act: () => change("PUT", "balancing/rebalance"),
      command: chronik("cluster rebalance"),
    },
    Loaded(useData("balancing/plan", { once: true }), Plan),
  ),
);

const Cancel = () =>
  Action(
    {
      title: "Cancel the moves",
      verb: "Cancel the moves",
      act: () => change("DELETE", "balancing/rebalance"),
      command: chronik("cluster rebalance --cancel"),
    },
    Soft("Moves in progress are reverted. Replicas that have already moved stay where they are."),
  );

/** The balancer's section of the page of nodes. */
export const Balancing = view(({ query, session, may }) =>
  Stack(
    h2("Balancing"),
    Loaded(useData("balancing"), (status) => [
      status.active
        ? Progress(status)
        : Soft(
            status.automatic
              ? "No replica is moving. Replicas move automatically when a node joins or a disk fills up."
              : "No replica is moving. Automatic moves are off.",
          ),
      Row(
        status.active
          ? Opener("Cancel moves", "cancel-moves", undefined, needs(session, "ALTER", may))
          : Opener("Rebalance", "rebalance", undefined, needs(session, "ALTER", may)),
      ),
    ]),
    query.do === "rebalance" && Rebalance({}),
    query.do === "cancel-moves" && Cancel(),
  ),
);

/** Offers to repair the topics that are weaker than the default, which `summary` names. */
export const ReplicationOffer = (summary, query, session) => [
  Notice("soft", `${summary} `, Opener("Replicate", "replicate", undefined, needs(session, "ALTER"))),
  query.do === "replicate" &&
    Action(
      {
        title: "Replicate topics",
        verb: "Replicate",
        act: () => change("PUT", "balancing/replication"),
        then: () => href(["nodes"]),
        command: chronik("cluster replicate"),
      },
      Soft("These topics get the default replicas and min.insync.replicas. Each new replica takes disk space."),
    ),
];
