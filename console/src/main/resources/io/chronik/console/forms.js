// Fields, and the dialogs by which something is changed.
import { oneLine } from "./format.js";
import { Button, Command, Notice, Row, Stack } from "./parts.js";
import { amend, go } from "./place.js";
import { tags, useLayoutEffect, useRef, useState, view } from "./view.js";

const { button, dialog, form, h2, input, label, option, select, span, textarea } = tags;

/** The values, and for each name the properties of its field. */
export function useFields(first) {
  const [values, setValues] = useState(first);
  const set = (name, value) => setValues((before) => ({ ...before, [name]: value }));
  return [values, (name) => ({ value: values[name] ?? "", onInput: (event) => set(name, event.target.value) }), set];
}

const PLAIN = { spellcheck: false, autocomplete: "off", autocapitalize: "off" };

export const Field = (title, properties) =>
  label({ class: "field grow" }, span(title), (properties.rows ? textarea : input)({ ...PLAIN, ...properties }));

/** `options`: text by value, or pairs of both. */
export const Choice = (title, options, properties) =>
  label(
    { class: "field" },
    span(title),
    select(
      properties,
      (Array.isArray(options) ? options : Object.entries(options)).map(([value, text]) => option({ value }, text)),
    ),
  );

export const Check = (title, checked, set) =>
  label({ class: "row" }, input({ type: "checkbox", checked, onChange: (event) => set(event.target.checked) }), title);

/** A field whose text is `name` in the URL. */
export const UrlField = view(({ title, name, query }) =>
  Field(title, {
    type: "search",
    defaultValue: useRef(query[name]).current,
    onInput: (event) => amend({ [name]: event.target.value, skip: null }),
  }),
);

export const Form = (submit, properties, ...children) =>
  form(
    {
      ...properties,
      onSubmit: (event) => {
        event.preventDefault();
        submit();
      },
    },
    ...children,
  );

/** `run` does `work`; `problem` is what has gone wrong with it. */
export function useWork(work) {
  const [state, setState] = useState({});
  async function run(...given) {
    setState({ busy: true });
    try {
      await work(...given);
      setState({});
    } catch (error) {
      setState({ problem: Notice("bad", oneLine(error.message)) });
    }
  }
  return { ...state, run };
}

/** A dialog is `do` in the URL, and what it is about `on`. */
export const Opener = (text, what, on, more) => Button(text, () => go({ do: what, on }), more);

const close = () => go({ do: null, on: null, find: null, to: null });

export const Dialog = view(({ title, children }) => {
  const element = useRef();
  useLayoutEffect(() => {
    const shown = element.current;
    shown.showModal();
    shown.querySelector("input")?.focus();
    return () => shown.close();
  }, []);
  return dialog(
    { ref: element, "aria-label": title, onCancel: close },
    Stack(Row(h2(oneLine(title)), Button("Close", close)), children),
  );
});

/** A dialog that does `act`, and then closes or goes to the address that `then` makes of the answer. */
export const Action = view(({ title, verb, act, then, command, danger, ready = true, children }) => {
  const work = useWork(async () => {
    const answer = await act();
    if (then) location.assign(then(answer));
    else close();
  });
  return Dialog(
    { title },
    Form(
      work.run,
      { class: "stack" },
      children,
      Command(command),
      work.problem,
      Row(button({ class: danger ? "danger" : "main", disabled: work.busy || !ready }, verb)),
    ),
  );
});

/** The same for what cannot be undone: its name has to be typed. */
export const Deletion = view(({ noun, name, children, ...action }) => {
  const [values, field] = useFields({ name: "" });
  return Action(
    {
      title: `Delete ${noun} ${name}`,
      verb: "Delete for good",
      danger: true,
      ready: values.name === oneLine(name),
      ...action,
    },
    children,
    Field(`Type ${oneLine(name)} to confirm`, field("name")),
  );
});

/** Properties of a control for `operation`; `may` are the visitor's, where they are known. */
export function needs(session, operation, may) {
  if (session.readOnly) return { disabled: true, title: "This console is read-only" };
  return !may || may.includes(operation) ? {} : { disabled: true, title: `No rule allows you to ${operation} here` };
}
