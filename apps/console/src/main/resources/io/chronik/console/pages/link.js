// One link: its definition, the state and lag of its topics, and the partitions of one of them.
import { change, pathOf, useData } from "../api.js";
import { chronik, count, oneLine, span } from "../format.js";
import { Deletion, needs, Opener, useWork } from "../forms.js";
import { List } from "../list.js";
import { Button, Command, counted, Facts, Loaded, Notice, Row, Soft, Stack } from "../parts.js";
import { href, stated } from "../place.js";
import { tags, view } from "../view.js";
import { LinkAlteration } from "./link-form.js";
import { LAG_COLUMNS, LinkState, rate } from "./link-parts.js";
import { Losses, Promotion } from "./link-promotion.js";

const { a, div, h1, h2 } = tags;

const LinkFacts = ({ link, lagRecords, lagSeconds }) =>
  div(
    { class: "card" },
    Facts({
      State: LinkState(link),
      "Lag in records": count(lagRecords),
      "Lag in time": span(lagSeconds),
      Source: oneLine(link.source),
      Security: oneLine(link.security),
      Topics: oneLine([link.topics.join(", ") || "all", ...link.excludedTopics].join(", except ")),
      "Also follows": link.synced.join(", ") || "nothing",
      Throttle: rate(link.throttleBytesPerSecond),
    }),
  );

/** The buttons for the whole link, or for one topic. */
const Controls = ({ state, topic }, session, work) =>
  state !== "promoted" && [
    state === "mirroring" && Button("Pause", () => work.run("pause", topic), needs(session)),
    ["paused", "failed"].includes(state) && Button("Resume", () => work.run("resume", topic), needs(session)),
    Opener("Promote", "promote", topic ?? null, needs(session)),
  ];

const Mirrors = ({ link, topics }, session, work) => [
  List(
    "Mirror topics",
    topics.toSorted((one, other) => (other.state === "failed") - (one.state === "failed")),
    [
      ["Topic", ({ topic }) => a({ href: href(["links", link.name, topic]) }, topic), "wrap", "topic"],
      ["State", LinkState, null, "state"],
      ...LAG_COLUMNS,
      ["Details", ({ cause, promotion }) => cause ?? (promotion ? Losses(promotion) : "–"), "wrap"],
      ["Actions", (each) => Row(Controls(each, session, work))],
    ],
    { empty: "No topic of the source matches yet." },
  ),
];

const Partitions = (mirror) => [
  Row(h2(a({ href: href(["topics", mirror.topic]) }, mirror.topic)), LinkState(mirror)),
  mirror.cause && Notice(mirror.state === "failed" ? "bad" : "warn", oneLine(mirror.cause)),
  List("Partitions", mirror.partitions, [
    ["Partition", ({ partition }) => partition, null, "partition"],
    ["Leader", ({ leader }) => leader ?? "none", null, "leader"],
    counted("End offset", "endOffset"),
    counted("End at the source", "sourceEndOffset"),
    ...LAG_COLUMNS,
    ["Details", ({ cause }) => cause ?? "–", "wrap"],
  ]),
];

export const Link = view(({ name, tab, query, session }) => {
  const loaded = useData(pathOf("link", name));
  const work = useWork((verb, topics) => change("POST", pathOf("link", name, `/${verb}`), stated({ topics })));
  const link = loaded.data?.link;
  const mirror = loaded.data?.topics.find((each) => each.topic === tab);
  return Stack(
    Row(
      h1(mirror ? a({ href: href(["links", name]) }, oneLine(name)) : oneLine(name)),
      link &&
        !mirror && [
          Controls(link, session, work),
          Opener("Edit", "alter", null, needs(session)),
          Opener("Delete", "delete", null, needs(session)),
        ],
    ),
    work.problem,
    Loaded(loaded, (status) => [
      link.problems.map((problem) => Notice("warn", oneLine(problem))),
      LinkFacts(status),
      mirror ? Partitions(mirror) : Mirrors(status, session, work),
    ]),
    Command(chronik("link status", name, mirror && "--partitions")),
    query.do === "promote" && Promotion({ name, topic: query.on }),
    query.do === "alter" && link && LinkAlteration({ link }),
    query.do === "delete" &&
      Deletion(
        {
          noun: "link",
          name,
          act: () => change("DELETE", pathOf("link", name)),
          then: () => href(["links"]),
          command: chronik("link delete", name),
        },
        Soft("This deletes the link and its stored credentials. Promoted topics stay."),
      ),
  );
});
