// The settings of a topic or a group.
import { change, pathOf, useData } from "../api.js";
import { chronik, oneLine, withUnit } from "../format.js";
import { Action, Check, Field, needs, Opener, UrlField, useFields } from "../forms.js";
import { Command, Loaded, Soft, Stack, Table, Toned } from "../parts.js";
import { tags, view } from "../view.js";

const { code, div, p, strong } = tags;

const KINDS = {
  topic: { patch: "", show: "topic describe", alter: "topic alter" },
  group: { patch: "/configs", show: "group config", alter: "group config" },
};

const isOwn = ({ source }) => source === "DYNAMIC_TOPIC_CONFIG" || source === "DYNAMIC_GROUP_CONFIG";
const hasNoEffect = ({ documentation }) => /^(Accepted|A Kafka config that)/.test(documentation);

/** The documentation has names and values in backticks. */
const Explanation = ({ documentation }) =>
  Soft(documentation.split("`").map((text, index) => (index % 2 ? code(text) : text)));

function Value({ key, value }) {
  const readable = withUnit(key, value);
  return readable ? [div(readable), code({ class: "soft" }, value)] : code(oneLine(value ?? ""));
}

const Source = (kind, setting) =>
  isOwn(setting)
    ? strong(`this ${kind}`)
    : Toned("soft", setting.source === "DEFAULT_CONFIG" ? "default" : "node setting");

const Setting = view(({ kind, name, setting }) => {
  const [{ value, usual }, field, set] = useFields({ value: setting.value ?? "", usual: false });
  const readable = !usual && withUnit(setting.key, value.trim());
  return Action(
    {
      title: `Change ${setting.key}`,
      verb: "Save",
      act: () =>
        change("PATCH", pathOf(kind, name, KINDS[kind].patch), { configs: { [setting.key]: usual ? null : value } }),
      command: chronik(KINDS[kind].alter, name, usual ? ["-d", setting.key] : ["-c", `${setting.key}=${value}`]),
    },
    Explanation(setting),
    Field("Value", { ...field("value"), disabled: usual }),
    readable && p({ role: "status" }, "This is ", strong(readable), "."),
    isOwn(setting) && Check("Reset to the default", usual, (on) => set("usual", on)),
  );
});

export const Settings = view(({ kind, name, query, session, may }) =>
  Stack(
    UrlField({ title: "Name contains", name: "filter", query }),
    Loaded(useData(pathOf(kind, name, "/configs")), (all) => {
      const shown = all
        .filter(({ key }) => key.includes(query.filter ?? ""))
        .sort((one, other) => isOwn(other) - isOwn(one) || hasNoEffect(one) - hasNoEffect(other));
      const setting = query.do === "set" && all.find(({ key }) => key === query.on);
      return [
        Table("Settings", shown, [
          ["Name", (each) => [div(each.key), Explanation(each)], "explained"],
          ["Value", Value, "wrap"],
          ["Source", (each) => Source(kind, each)],
          [
            "Action",
            ({ key }) =>
              Opener("Change", "set", key, { "aria-label": `Change ${key}`, ...needs(session, "ALTER_CONFIGS", may) }),
          ],
        ]),
        setting && Setting({ kind, name, setting }),
      ];
    }),
    Command(chronik(KINDS[kind].show, name)),
  ),
);
