// Single sign-on. This tab keeps the state of an attempt, so each request may reach another node.
import { request, setToken } from "./api.js";

const ATTEMPT = "chronik-sign-on-attempt";

export const redirectUri = `${location.origin}${location.pathname}`;

export async function beginSignOn() {
  const { url, state, verifier } = await request("POST", "session/sso/begin", { body: { redirectUri } });
  sessionStorage.setItem(ATTEMPT, JSON.stringify({ state, verifier, wanted: location.hash }));
  location.assign(url);
}

/** Logs in if the provider has just sent the browser back. */
export async function finishSignOn() {
  const { state, code, iss, error, error_description: why } = Object.fromEntries(new URLSearchParams(location.search));
  if (!state || !(code || error)) return;
  const attempt = JSON.parse(sessionStorage.getItem(ATTEMPT));
  sessionStorage.removeItem(ATTEMPT);
  history.replaceState(null, "", redirectUri + (attempt?.wanted ?? ""));
  if (attempt?.state !== state) throw new Error("This login did not begin in this tab, or has ended. Log in again.");
  if (error) throw new Error(`The identity provider rejected the login: ${error} ${why ?? ""}`);
  const body = { code, iss, verifier: attempt.verifier, redirectUri };
  const { token, logoutUrl } = await request("POST", "session/sso/finish", { body });
  setToken(token, { logoutUrl });
}
