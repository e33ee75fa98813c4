// Navigation. All of the page's state is in the fragment of its URL.
import { useEffect, useState } from "./view.js";

/** Removes the values that are null or empty. */
export const stated = (values) =>
  Object.fromEntries(Object.entries(values).filter(([, value]) => (value ?? "") !== ""));

export function withQuery(path, query) {
  const text = new URLSearchParams(stated(query)).toString();
  return text ? `${path}${path.includes("?") ? "&" : "?"}${text}` : path;
}

export const href = (path, query = {}) => withQuery(`#/${path.map(encodeURIComponent).join("/")}`, query);

function decoded(segment) {
  try {
    return decodeURIComponent(segment);
  } catch {
    return segment;
  }
}

export function here() {
  const [, path, query] = /^#?\/?([^?]*)(.*)$/s.exec(location.hash);
  return { path: path.split("/").map(decoded), query: Object.fromEntries(new URLSearchParams(query)) };
}

/** The current address with changed parameters. Null removes a parameter. */
export const changed = (values) => href(here().path, { ...here().query, ...values });

export const go = (values) => location.assign(changed(values));

/** The changes that turn every list to its first page. */
export const firstPages = () =>
  Object.fromEntries(
    Object.keys(here().query)
      .filter((name) => name.endsWith("skip"))
      .map((name) => [name, null]),
  );

/** Like `go`, but adds no entry to the browser's history. */
export const amend = (values) => location.replace(changed(values));

export function usePlace() {
  const [, setHash] = useState(location.hash);
  useEffect(() => {
    const follow = () => setHash(location.hash);
    follow();
    addEventListener("hashchange", follow);
    return () => removeEventListener("hashchange", follow);
  }, []);
  return here();
}
