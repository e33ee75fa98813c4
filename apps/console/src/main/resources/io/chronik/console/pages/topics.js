import { change } from "../api.js";
import { chronik } from "../format.js";
import { Action, Check, Field, needs, Opener, UrlField, useFields } from "../forms.js";
import { List, useList } from "../list.js";
import { Command, counted, Loaded, Row, Stack, Toned } from "../parts.js";
import { go, href, stated } from "../place.js";
import { tags, view } from "../view.js";
import { MirrorBadge } from "./link-parts.js";
import { USAGE_COLUMNS, UsageNote } from "./topic-facts.js";
import { Topic } from "./topic.js";

const { a, h1 } = tags;

function State({ offline, underReplicated }) {
  if (offline) return Toned("bad", `${offline} without a leader`);
  return underReplicated ? Toned("warn", `${underReplicated} under-replicated`) : Toned("good", "in sync");
}

const Creation = view(() => {
  const [{ topic, partitions, replicas, settings }, field] = useFields({ topic: "", settings: "" });
  const lines = settings
    .split("\n")
    .map((line) => line.trim())
    .filter(Boolean);
  const configs = Object.fromEntries(lines.map((line) => /^([^=]*?)\s*(?:=\s*|$)(.*)/.exec(line).slice(1)));
  const number = { type: "number", min: 1, placeholder: "the cluster's default" };
  const isName = /^[\w.-]{0,249}$/.test(topic);
  return Action(
    {
      title: "Create a topic",
      verb: "Create",
      ready: isName,
      act: () => change("POST", "topics", stated({ topic, partitions, replicas, configs })),
      then: () => href(["topics", topic]),
      command: chronik(
        "topic create",
        topic || "NAME",
        partitions && ["-p", partitions],
        replicas && ["-r", replicas],
        Object.entries(configs).map((pair) => ["-c", pair.join("=")]),
      ),
    },
    Field("Name", { ...field("topic"), required: true }),
    !isName && Toned("bad", "A topic name can have up to 249 ASCII letters, digits, dots, hyphens and underscores."),
    Row(
      Field("Partitions", { ...field("partitions"), ...number }),
      Field("Replication factor", { ...field("replicas"), ...number }),
    ),
    Field("Settings, one per line", {
      ...field("settings"),
      rows: 3,
      placeholder: "retention.ms=86400000\ncleanup.policy=compact",
    }),
  );
});

const Topics = view(({ query, session }) => {
  const { filter, internal } = query;
  return Stack(
    Row(h1("Topics"), Opener("Create a topic", "create", null, { class: "main", ...needs(session) })),
    Row(
      UrlField({ title: "Name contains", name: "filter", query }),
      Check("Internal topics", internal === "true", (on) => go({ internal: on || null, skip: null })),
    ),
    Loaded(useList("topics", { filter, internal, usage: true }), ({ topics, total }) => [
      List(
        "Topics",
        topics.map((topic) => ({ ...topic, ...topic.usage })),
        [
          [
            "Name",
            ({ name, mirror }) => [a({ href: href(["topics", name]) }, name), MirrorBadge(mirror)],
            "wrap",
            "name",
          ],
          counted("Partitions", "partitions"),
          counted("Replicas", "replicas"),
          ...USAGE_COLUMNS,
          ["State", State, null, "state"],
        ],
        {
          total,
          order: "name",
          empty: filter
            ? "No topic matches the filter."
            : `There are no topics that you are authorized to see. Create one, or run: ${chronik("demo")}`,
        },
      ),
      topics.length > 0 && UsageNote(),
    ]),
    Command(chronik("topic list", null, internal && "-i")),
    query.do === "create" && Creation(),
  );
});

export default { path: "topics", title: "Topics", key: "t", group: "Data", order: 20, list: Topics, detail: Topic };
