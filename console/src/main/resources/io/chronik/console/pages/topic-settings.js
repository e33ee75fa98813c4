import { change, pathOf, useData } from "../api.js";
import { chronik, oneLine, withUnit } from "../format.js";
import { Action, Check, Field, needs, Opener, UrlField, useFields } from "../forms.js";
import { Command, Loaded, Soft, Stack, Table, Toned } from "../parts.js";
import { tags, view } from "../view.js";

const { code, div, p, strong } = tags;

const isOwn = (setting) => setting.source === "DYNAMIC_TOPIC_CONFIG";
const hasNoEffect = ({ documentation }) => /^(Accepted|A Kafka config that)/.test(documentation);

/** The documentation has names and values in backticks. */
const Explanation = ({ documentation }) =>
  Soft(documentation.split("`").map((text, index) => (index % 2 ? code(text) : text)));

function Value({ key, value }) {
  const readable = withUnit(key, value);
  return readable ? [div(readable), code({ class: "soft" }, value)] : code(oneLine(value ?? ""));
}

const Source = (setting) =>
  isOwn(setting)
    ? strong("this topic")
    : Toned("soft", setting.source === "DEFAULT_CONFIG" ? "default" : "node setting");

const Setting = view(({ name, setting }) => {
  const [{ value, usual }, field, set] = useFields({ value: setting.value ?? "", usual: false });
  const readable = !usual && withUnit(setting.key, value.trim());
  return Action(
    {
      title: `Change ${setting.key}`,
      verb: "Save",
      act: () => change("PATCH", pathOf("topic", name), { configs: { [setting.key]: usual ? null : value } }),
      command: chronik("topic alter", name, usual ? ["-d", setting.key] : ["-c", `${setting.key}=${value}`]),
    },
    Explanation(setting),
    Field("Value", { ...field("value"), disabled: usual }),
    readable && p({ role: "status" }, "This is ", strong(readable), "."),
    isOwn(setting) && Check("Reset to the default", usual, (on) => set("usual", on)),
  );
});

export const Settings = view(({ name, query, session, topic }) =>
  Stack(
    UrlField({ title: "Name contains", name: "filter", query }),
    Loaded(useData(pathOf("topic", name, "/configs")), (all) => {
      const shown = all
        .filter(({ key }) => key.includes(query.filter ?? ""))
        .sort((one, other) => isOwn(other) - isOwn(one) || hasNoEffect(one) - hasNoEffect(other));
      const setting = query.do === "set" && all.find(({ key }) => key === query.on);
      return [
        Table("Settings", shown, [
          ["Name", (each) => [div(each.key), Explanation(each)], "explained"],
          ["Value", Value, "wrap"],
          ["Source", Source],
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
