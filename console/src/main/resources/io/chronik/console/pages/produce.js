import { addressOf, change, pathOf } from "../api.js";
import { chronik, curl, shell } from "../format.js";
import { Action, Check, Choice, Dialog, Field, useFields } from "../forms.js";
import { Button, Loaded, Notice, Row } from "../parts.js";
import { href } from "../place.js";
import { view } from "../view.js";
import { useRecord } from "./record.js";

const ENCODINGS = { text: "Text", hex: "Hex", base64: "Base64" };
const MAX_EDITED_BYTES = 2 << 20;
const MAX_COMMAND_JSON = 1000;

/** A form field normalizes line endings, so text that it would change is edited as Base64. */
function editable(name, payload, changedByField) {
  if (payload?.text !== undefined && changedByField.test(payload.text)) {
    const binary = Array.from(new TextEncoder().encode(payload.text), (one) => String.fromCharCode(one));
    return editable(name, { base64: btoa(binary.join("")) });
  }
  return { [name]: payload?.text ?? payload?.base64 ?? null, [`${name}Encoding`]: payload?.base64 ? "base64" : "text" };
}

function commandOf(name, body) {
  const json = JSON.stringify(body);
  const isShort = json.length < MAX_COMMAND_JSON;
  const isLine =
    isShort &&
    /^.+$/.test(body.value ?? "") &&
    body.keyEncoding === "text" &&
    [body, ...body.headers].every((each) => each.valueEncoding === "text");
  if (!isLine) return curl("--json", isShort ? json : "@record.json", addressOf(pathOf("topic", name, "/records")));
  const options = [
    body.key && `--key=${body.key}`,
    body.partition && ["-p", body.partition],
    body.headers.map(({ key, value }) => `--header=${key}=${value ?? ""}`),
  ];
  return `${shell("printf", "%s\\n", body.value)} | ${chronik("produce", name, ...options)}`;
}

const Editor = view(({ name, like }) => {
  const [{ tombstone, ...values }, field, set] = useFields(() => ({
    ...editable("key", like?.key, /[\r\n]/),
    ...editable("value", like?.value, /\r/),
    tombstone: like?.value === null,
    partition: String(like?.partition ?? ""),
    headers: (like?.headers ?? []).map(({ key, value }) => ({ key, ...editable("value", value, /[\r\n]/) })),
  }));
  const { headers } = values;
  const body = {
    ...values,
    key: values.key || (like?.key?.size === 0 ? "" : null),
    value: tombstone ? null : (values.value ?? ""),
    partition: values.partition || undefined,
  };
  const ofHeader = (index, part) => ({
    value: headers[index][part] ?? "",
    onInput: (event) => set("headers", headers.with(index, { ...headers[index], [part]: event.target.value })),
  });
  return Action(
    {
      title: `Produce to ${name}`,
      verb: "Produce",
      command: commandOf(name, body),
      act: () => change("POST", pathOf("topic", name, "/records"), body),
      then: ({ partition, offset }) => href(["topics", name], { do: "record", on: `${partition}:${offset}` }),
    },
    Row(
      Field("Key", { ...field("key"), placeholder: "none" }),
      Choice("Key encoding", ENCODINGS, field("keyEncoding")),
      Field("Partition", { ...field("partition"), type: "number", min: 0, placeholder: "chosen by key" }),
    ),
    Field("Value", { ...field("value"), rows: 7, disabled: tombstone }),
    Row(
      Choice("Value encoding", ENCODINGS, field("valueEncoding")),
      Check("Null value (tombstone)", tombstone, (on) => set("tombstone", on)),
    ),
    headers.map((header, index) =>
      Row(
        Field("Header", ofHeader(index, "key")),
        Field(`Header value (${header.valueEncoding})`, ofHeader(index, "value")),
        Button("Remove", () => set("headers", headers.toSpliced(index, 1))),
      ),
    ),
    Row(Button("Add a header", () => set("headers", [...headers, { key: "", value: "", valueEncoding: "text" }]))),
  );
});

/** The dialog for a new record, or for a copy of the record `at` a partition and offset. */
export const Produce = view(({ name, at }) => {
  const loaded = useRecord(name, at);
  const like = loaded.data;
  if (!at || (like && !like.moreHeaders && (like.value?.size ?? 0) <= MAX_EDITED_BYTES)) return Editor({ name, like });
  return Dialog(
    { title: `Produce to ${name}` },
    Loaded(loaded, () => Notice("bad", "This record is too large to edit here; export it and use chronik produce")),
  );
});
