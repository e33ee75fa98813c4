import { change, pathOf, useData } from "../api.js";
import { chronik, oneLine } from "../format.js";
import { Action, Check, Deletion, Field, needs, Opener, UrlField, useFields } from "../forms.js";
import { Command, counted, Loaded, pageOf, Pager, Row, Soft, Stack, Table, Tabs, Toned } from "../parts.js";
import { href } from "../place.js";
import { tags, view } from "../view.js";
import { Messages } from "./messages.js";
import { Produce } from "./produce.js";

const { a, code, h1, strong } = tags;

const MorePartitions = view(({ name, now }) => {
  const [{ partitions }, field] = useFields({ partitions: now + 1 });
  return Action(
    {
      title: `Add partitions to ${name}`,
      verb: "Add",
      act: () => change("PATCH", pathOf("topic", name), { partitions }),
      command: chronik("topic alter", name, "-p", partitions),
    },
    Soft("Partitions cannot be removed later. Adding partitions changes which partition a key is sent to."),
    Field("Total number of partitions", { ...field("partitions"), type: "number", min: now + 1, required: true }),
  );
});

const Partitions = ({ name, query, session, topic: { partitions, may } }) =>
  Stack(
    Table("Partitions", pageOf(partitions, query), [
      ["Partition", ({ partition }) => a({ href: href(["topics", name], { partition }) }, partition)],
      ["Leader", ({ leader }) => leader ?? Toned("bad", "none")],
      ["Replicas", ({ replicas }) => replicas.join(", ")],
      [
        "ISR",
        ({ isr, replicas }) =>
          isr.length < replicas.length ? Toned("warn", `only ${isr.join(", ")}`) : isr.join(", "),
      ],
      counted("Log start offset", "logStartOffset"),
      counted("High watermark", "highWatermark"),
    ]),
    Pager(partitions.length, query),
    Row(Opener("Add partitions", "grow", null, needs(session, "ALTER", may))),
    Command(chronik("topic describe", name)),
    query.do === "grow" && MorePartitions({ name, now: partitions.length }),
  );

const isOwn = (setting) => setting.source === "DYNAMIC_TOPIC_CONFIG";

const Setting = view(({ name, setting }) => {
  const [{ value, usual }, field, set] = useFields({ value: setting.value ?? "", usual: false });
  return Action(
    {
      title: `Change ${setting.key}`,
      verb: "Save",
      act: () => change("PATCH", pathOf("topic", name), { configs: { [setting.key]: usual ? null : value } }),
      command: chronik("topic alter", name, usual ? ["-d", setting.key] : ["-c", `${setting.key}=${value}`]),
    },
    Field("Value", { ...field("value"), disabled: usual }),
    isOwn(setting) && Check("Reset to the default", usual, (on) => set("usual", on)),
  );
});

const Settings = view(({ name, query, session, topic }) =>
  Stack(
    UrlField({ title: "Name contains", name: "filter", query }),
    Loaded(useData(pathOf("topic", name, "/configs")), (all) => {
      const shown = all
        .filter(({ key }) => key.includes(query.filter ?? ""))
        .sort((one, other) => isOwn(other) - isOwn(one));
      const setting = query.do === "set" && all.find(({ key }) => key === query.on);
      return [
        Table("Settings", shown, [
          ["Name", ({ key }) => key, "wrap"],
          ["Value", ({ value }) => code(oneLine(value ?? "")), "wrap"],
          [
            "Source",
            (each) =>
              isOwn(each)
                ? strong("this topic")
                : Toned("soft", each.source === "DEFAULT_CONFIG" ? "default" : "node setting"),
          ],
          [
            "Action",
            ({ key }) =>
              Opener("Change", "set", key, {
                "aria-label": `Change ${key}`,
                ...needs(session, "ALTER_CONFIGS", topic.may),
              }),
          ],
        ]),
        setting && Setting({ name, setting }),
      ];
    }),
    Command(chronik("topic describe", name)),
  ),
);

const TABS = new Map([
  [undefined, ["Messages", Messages]],
  ["partitions", ["Partitions", Partitions]],
  ["settings", ["Settings", Settings]],
]);

export const Topic = view(({ name, tab, query, session }) => {
  const loaded = useData(pathOf("topic", name));
  const may = loaded.data?.may;
  const address = (each) => href(each ? ["topics", name, each] : ["topics", name]);
  const [, content] = TABS.get(tab) ?? TABS.get(undefined);
  return Stack(
    Row(
      h1(oneLine(name)),
      may && [
        Opener("Produce", "produce", null, { class: "main", ...needs(session, "WRITE", may) }),
        Opener("Delete", "delete", null, needs(session, "DELETE", may)),
      ],
    ),
    Tabs(
      "Topic",
      [...TABS].map(([each, [title]]) => [title, address(each)]),
      address(tab),
    ),
    Loaded(loaded, (topic) => content({ name, query, session, topic })),
    query.do === "produce" && Produce({ name, at: query.on }),
    query.do === "delete" &&
      Deletion(
        {
          noun: "topic",
          name,
          act: () => change("DELETE", pathOf("topic", name)),
          then: () => href(["topics"]),
          command: chronik("topic delete", name),
        },
        Soft("This deletes all records of the topic on all nodes."),
      ),
  );
});
