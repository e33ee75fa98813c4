// The deleted topics that can be restored.
import { change, useData } from "../api.js";
import { chronik, oneLine, some, span, time } from "../format.js";
import { Action, Check, Deletion, Field, needs, Opener, UrlField, useFields } from "../forms.js";
import { List } from "../list.js";
import { Command, counted, Loaded, Notice, Row, sized, Soft, Stack, Toned } from "../parts.js";
import { href } from "../place.js";
import { tags, useState, view } from "../view.js";

const { a, h1 } = tags;

const Restoration = view(({ entry: { topic, id }, onRestored }) => {
  const [{ name, force, keep }, field, set] = useFields({ name: topic, force: false, keep: false });
  const renamed = name !== topic;
  const configs = keep ? { "retention.ms": "-1" } : {};
  return Action(
    {
      title: `Restore topic ${topic}`,
      verb: "Restore",
      act: async () => onRestored(await change("POST", "trash/restore", { topic, id, as: name, force, configs })),
      command: chronik(
        "topic restore",
        topic,
        ["--id", id],
        renamed && ["--as", name],
        keep && ["-c", "retention.ms=-1"],
        force && "--force",
      ),
    },
    Soft("Brings back the topic's records, its settings and the offsets of consumer groups."),
    Field("Name", { ...field("name"), required: true }),
    Check("Keep records of any age (retention.ms=-1)", keep, (on) => set("keep", on)),
    Check("Accept missing records, or additional readers under a new name", force, (on) => set("force", on)),
  );
});

const Purge = ({ topic, id }) =>
  Deletion(
    {
      noun: "topic",
      name: topic,
      act: () => change("POST", "trash/purge", { topic, id }),
      command: chronik("topic delete", topic, "--purge", ["--id", id]),
    },
    Soft("This removes the deleted topic from the trash. An existing topic of the same name is not affected."),
  );

const Restored = ({ topic, warnings }) => [
  Notice("good", "Restored ", a({ href: href(["topics", topic]) }, topic), "."),
  warnings.map((warning) => Notice("warn", oneLine(warning))),
];

const State = ({ lostPartitions }) =>
  lostPartitions ? Toned("bad", `${some(lostPartitions, "partition")} lost`) : Toned("good", "complete");

function Entries({ status, topics, missingNodes }, query, session) {
  const matching = topics.filter(({ topic }) => topic.includes(query.filter ?? ""));
  const actions = ({ id }) =>
    Row(Opener("Restore", "restore", id, needs(session)), Opener("Purge", "purge", id, needs(session)));
  return [
    status.disabledReason
      ? Notice("warn", status.disabledReason)
      : Soft(`Deleted topics stay here for ${span(status.retentionMs / 1000)}, unless a disk fills.`),
    missingNodes.length > 0 && Notice("warn", `The sizes leave out node ${missingNodes.join(", ")}.`),
    List(
      "Deleted topics",
      matching,
      [
        ["Name", ({ topic }) => topic, "wrap", "topic"],
        counted("Partitions", "partitions"),
        sized("Size", "sizeBytes"),
        ["Deleted (UTC)", ({ deletedMs }) => time(deletedMs).slice(0, 19), null, "deletedMs"],
        ["Expires in", ({ expiresMs }) => span(Math.max(0, expiresMs - Date.now()) / 1000), null, "expiresMs"],
        ["State", State],
        ["Actions", actions],
      ],
      { empty: query.filter ? "No topic matches the filter." : "The trash has no topic that you may see." },
    ),
  ];
}

const Trash = view(({ query, session }) => {
  const loaded = useData("trash");
  const [restored, setRestored] = useState();
  const entry = loaded.data?.topics.find(({ id }) => id === query.on);
  return Stack(
    h1("Trash"),
    restored && Restored(restored),
    Row(UrlField({ title: "Name contains", name: "filter", query })),
    Loaded(loaded, (trash) => Entries(trash, query, session)),
    Command(chronik("topic trash")),
    entry && query.do === "restore" && Restoration({ entry, onRestored: setRestored }),
    entry && query.do === "purge" && Purge(entry),
  );
});

export default { path: "trash", title: "Trash", key: "d", group: "Data", order: 65, list: Trash };
