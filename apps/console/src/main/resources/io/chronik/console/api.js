// Requests to the HTTP API under /v1.
import { useEffect, useState } from "./view.js";

const REFRESH_MS = 5000;
const TYPING_MS = 150;
const OVERDUE_MS = 3000;
const TIMEOUT_MS = 45000;
const TOKEN = "chronik-token";
const SIGN_ON = "chronik-sign-on";

/** Events: `session` when the user changes, and `change` after this page has changed the cluster. */
export const news = new EventTarget();

/** `{ logoutUrl }` if the user has logged in with single sign-on. */
export const signedOn = () => JSON.parse(sessionStorage.getItem(SIGN_ON));

export function setToken(token, signOn = null) {
  sessionStorage.setItem(SIGN_ON, JSON.stringify(signOn));
  if (token) sessionStorage.setItem(TOKEN, token);
  else sessionStorage.removeItem(TOKEN);
  news.dispatchEvent(new Event("session"));
}

/** Unusual names go into the query: browsers resolve `..` in a path, and proxies decode percent signs there. */
export const pathOf = (kind, name, rest = "") =>
  /^(?!\.{1,2}$)[\w.-]+$/.test(name)
    ? `${kind}s/${name}${rest}`
    : `${kind}s/-${rest}?${kind}=${encodeURIComponent(name)}`;

export const addressOf = (path) => `${location.origin}${location.pathname}v1/${path}`;

const failure = (status, message) => Object.assign(new Error(message), { status });

/** Whether a retry may succeed. */
export const isRetriable = (error) => error.status >= 429;

/** The node's own errors are JSON. Anything else comes from a proxy. */
async function failureOf(response) {
  const body = await response.json().catch(() => null);
  // The routes of search have the errors of Elasticsearch.
  if (body?.error) return failure(body.needsLogin ? 401 : response.status, String(body.error.reason ?? body.error));
  const reason =
    response.status === 413 ? "does not accept a request of this size" : `responded with status ${response.status}`;
  return failure(response.status, `The proxy or node at ${location.host} ${reason}`);
}

/** `as` is json, text, blob, or stream for the response's body. */
export async function request(method, path, { body, signal, as = "json" } = {}) {
  const token = sessionStorage.getItem(TOKEN);
  const gone = () => Promise.reject(failure(503, `The node at ${location.host} is not responding`));
  const response = await fetch(addressOf(path), {
    method,
    // Authorization is left to the browser, which may need it for a proxy.
    headers: { "Chronik-Session": token ?? "none", ...(body && { "Content-Type": "application/json" }) },
    body: body && JSON.stringify(body),
    // A download or a stream takes as long as it needs.
    signal: AbortSignal.any(
      [!["blob", "stream"].includes(as) && AbortSignal.timeout(TIMEOUT_MS), signal].filter(Boolean),
    ),
  }).catch(gone);
  if (response.ok) return as === "stream" ? response.body : response[as]().catch(gone);
  const error = await failureOf(response);
  if (error.status === 401 && token) setToken(null);
  throw error;
}

/** Saves the response to a POST as a file. */
export async function download(path, body, name, signal) {
  const file = await request("POST", path, { body, signal, as: "blob" });
  const link = Object.assign(document.createElement("a"), { href: URL.createObjectURL(file), download: name });
  link.click();
  URL.revokeObjectURL(link.href);
}

export async function change(method, path, body) {
  const response = await request(method, path, { body });
  news.dispatchEvent(new Event("change"));
  return response;
}

/** Also waits until the tab is visible, so that a hidden page sends no requests. */
export async function rest(ms) {
  await new Promise((done) => setTimeout(done, ms));
  if (document.hidden) await new Promise((done) => document.addEventListener("visibilitychange", done, { once: true }));
}

/** Counts the events of this `type`, so that a view renders again after each. */
export function useNews(type, source = news) {
  const [count, setCount] = useState(0);
  useEffect(() => {
    const hear = () => setCount((before) => before + 1);
    source.addEventListener(type, hear);
    return () => source.removeEventListener(type, hear);
  }, [type]);
  return count;
}

/**
 * Returns `{ data, error }` for a path. Refreshes it unless `once` is set, and less often if the node is slow, unless
 * it is `live`. Live data also goes away when a refresh fails. With `keep`, the previous path's data stays, marked as
 * `busy`, until the new one's arrives. Data is `overdue` while a request to replace it takes unusually long.
 */
export function useData(path, { once = false, live = false, keep = false } = {}) {
  const [state, setState] = useState({});
  const changes = useNews("change");
  useEffect(() => {
    const end = new AbortController();
    (async () => {
      // Not a request for each letter of a filter.
      if (keep && state.path) await rest(TYPING_MS);
      while (path && !end.signal.aborted) {
        const began = performance.now();
        const markOverdue = () => setState((before) => ({ ...before, overdue: true }));
        const timer = setTimeout(markOverdue, OVERDUE_MS);
        const got = await request("GET", path, { signal: end.signal }).then(
          (data) => ({ data }),
          (error) => ({ error }),
        );
        clearTimeout(timer);
        if (end.signal.aborted) return;
        const retriable = got.error && isRetriable(got.error);
        setState((before) => ({
          path,
          data: retriable && !live && before.path === path ? before.data : undefined,
          ...got,
        }));
        if (!retriable && (once || got.error?.status === 403)) return;
        const pauseMs = live ? 0 : Math.min(10 * (performance.now() - began), 3 * REFRESH_MS);
        await rest(retriable ? 2000 : Math.max(REFRESH_MS, pauseMs));
      }
    })();
    return () => end.abort();
  }, [path, once || changes]);
  if (state.path === path) return state;
  return keep ? { data: state.data, overdue: state.overdue, busy: true } : {};
}
