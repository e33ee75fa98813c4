// The compatibility level and the mode of a subject or, without one, of the whole registry.
import { addressOf, change, pathOf, useData } from "../api.js";
import { chronik, curl } from "../format.js";
import { Action, Check, Choice, needs, Opener, useFields } from "../forms.js";
import { Soft, Toned } from "../parts.js";
import { view } from "../view.js";

const BACKWARD = "Consumers with the new schema can read data that was written with";
const FORWARD = "Data that is written with the new schema can be read by consumers with";
const SETTINGS = new Map([
  [
    "compatibility",
    {
      title: "Compatibility",
      meanings: {
        BACKWARD: `${BACKWARD} the latest version. Upgrade consumers first.`,
        BACKWARD_TRANSITIVE: `${BACKWARD} any earlier version. Upgrade consumers first.`,
        FORWARD: `${FORWARD} the latest version. Upgrade producers first.`,
        FORWARD_TRANSITIVE: `${FORWARD} any earlier version. Upgrade producers first.`,
        FULL: "The new schema and the latest version can read each other's data. Upgrade in any order.",
        FULL_TRANSITIVE: "The new schema and all earlier versions can read each other's data. Upgrade in any order.",
        NONE: "Any valid schema is accepted, even if it breaks consumers.",
      },
    },
  ],
  [
    "mode",
    {
      title: "Mode",
      meanings: {
        READWRITE: "Schemas can be registered and deleted.",
        READONLY: "Schemas can only be read.",
        READONLY_OVERRIDE: "Schemas can only be read, even in subjects that have another mode of their own.",
        IMPORT:
          "Schemas are registered with their ids and versions from another registry, without compatibility checks.",
      },
    },
  ],
]);

const pathFor = (subject) => (subject === undefined ? "registry/config" : pathOf("subject", subject, "/config"));

/** Undefined while loading, and if the user may not see it. */
export const useConfig = (subject) => useData(pathFor(subject)).data;

export const configFacts = (config, session) =>
  Object.fromEntries(
    [...SETTINGS].map(([name, { title }]) => [
      title,
      [
        config[name].value,
        config[name].inherited && Toned("soft", " (inherited)"),
        " ",
        Opener("Change", name, null, { "aria-label": `Change the ${name}`, ...needs(session) }),
      ],
    ]),
  );

const Change = view(({ subject, name, setting }) => {
  const { title, meanings } = SETTINGS.get(name);
  const [{ value, force }, field, set] = useFields({ value: setting.inherited ? "" : setting.value, force: false });
  const choices = Object.keys(meanings).map((each) => [each, each]);
  const forces = value === "IMPORT" && force;
  return Action(
    {
      title: `Change the ${name} of ${subject ?? "the registry"}`,
      verb: "Save",
      act: () => change("PATCH", pathFor(subject), { [name]: value || null, force: forces }),
      // The command's --reset would remove both settings.
      command: value
        ? chronik("schema config", subject, `--${name}`, value, forces && "--force")
        : curl("-X", "PATCH", "--json", JSON.stringify({ [name]: null }), addressOf(pathFor(subject))),
    },
    Choice(title, subject === undefined ? choices : [["", "Inherit from the registry"], ...choices], field("value")),
    Soft(meanings[value] ?? `The subject follows the registry's ${name}.`),
    value === "IMPORT" && Check("Even though schemas exist", force, (on) => set("force", on)),
  );
});

export const ConfigDialog = ({ subject, config, query }) =>
  config && SETTINGS.has(query.do) && Change({ key: query.do, subject, name: query.do, setting: config[query.do] });
