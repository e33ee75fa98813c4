// The frame around all pages: navigation, keyboard shortcuts, theme and the current user.
import { request, setToken, signedOn, useData, useNews } from "./api.js";
import { oneLine, setCommandSession } from "./format.js";
import { Dialog, Opener } from "./forms.js";
import { Login } from "./pages/login.js";
import { Button, Facts, Loaded, Notice, Tabs, Toned } from "./parts.js";
import { go, href, usePlace } from "./place.js";
import pages from "./registered-pages.js";
import { finishSignOn } from "./sign-on.js";
import { tags, useLayoutEffect, useState, view } from "./view.js";

const { a, div, h1, header, main, span } = tags;

// The node generates registered-pages.js from the pages that features list in their jars (PageRegistry.java). Each has:
//   path    the first segment of its URL
//   title   its entry in the navigation
//   key     its shortcut, typed after "g"
//   group   the heading above its entry
//   order   its position in the navigation
//   list    the view at #/PATH
//   detail  optionally, the view at #/PATH/NAME and #/PATH/NAME/TAB
// A page without a list has no entry in the navigation. Any page can add to that of a topic:
//   topicTab   a tab, as { path, title, view }
//   topicLink  a function from the topic's name to a link beside it
const SECTIONS = pages.filter((each) => each.list).toSorted((one, other) => one.order - other.order);
const GROUPS = [...new Set(SECTIONS.map((each) => each.group))];
const DARK_SYSTEM = matchMedia("(prefers-color-scheme: dark)");
const THEME = "chronik-theme";
const ANONYMOUS = "chronik-anonymous";

let afterG = false;
addEventListener("keydown", (event) => {
  if (event.ctrlKey || event.metaKey || event.altKey || event.target.closest("input, textarea, select, dialog")) return;
  const section = afterG && SECTIONS.find((each) => each.key === event.key);
  afterG = !section && event.key === "g";
  if (section) location.assign(href([section.path]));
  else if (event.key === "?") go({ do: "keys" });
  else if (event.key === "/") document.querySelector("input[type=search]")?.focus();
  else return;
  event.preventDefault();
});

const Keys = () =>
  Dialog(
    { title: "Keyboard shortcuts" },
    Facts({ ...Object.fromEntries(SECTIONS.map((each) => [each.title, `g ${each.key}`])), Filter: "/", Close: "Esc" }),
  );

/** Applies the theme, and returns the button that switches it. */
function useTheme() {
  const [chosen, choose] = useState(localStorage.getItem(THEME));
  useNews("change", DARK_SYSTEM);
  const isDark = chosen ? chosen === "dark" : DARK_SYSTEM.matches;
  document.documentElement.dataset.theme = isDark ? "dark" : "light";
  return Button(isDark ? "Light" : "Dark", () => {
    localStorage.setItem(THEME, isDark ? "light" : "dark");
    choose(localStorage.getItem(THEME));
  });
}

function setAnonymous(wanted) {
  sessionStorage.setItem(ANONYMOUS, wanted ? "yes" : "");
  setToken(null);
}

const mustLogIn = ({ user, login }) =>
  !user && (login === "required" || (login === "offered" && !sessionStorage.getItem(ANONYMOUS)));

/** Also at the identity provider, or the next click would log the same user in without a question. */
function logOut() {
  const page = signedOn()?.logoutUrl;
  return request("DELETE", "session")
    .catch((error) => window.alert(`This tab is logged out, but the cluster did not confirm it: ${error.message}`))
    .finally(() => {
      setAnonymous(false);
      if (page) location.assign(page);
    });
}

function CurrentUser(session) {
  return [
    session.readOnly && Toned("warn", "read-only"),
    session.user
      ? a({ href: href(["security", "logins"]) }, oneLine(session.user))
      : Toned("soft", `node ${session.node}`),
    session.user
      ? Button("Log out", logOut)
      : session.login !== "none" && !mustLogIn(session) && Button("Log in", () => setAnonymous(false)),
  ];
}

const Frame = view(({ problem }) => {
  const {
    path: [first, name, tab],
    query,
  } = usePlace();
  const session = useData("session", { once: true });
  setCommandSession({ ...session.data, isSignedOn: Boolean(signedOn()) });
  const section = SECTIONS.find((each) => each.path === first);
  const page = (name === undefined ? section?.list : section?.detail) ?? (() => h1("Page not found"));
  useLayoutEffect(() => {
    document.title = `${oneLine(name ?? section?.title ?? "?")} · Chronik`;
    document.querySelector("main").focus({ preventScroll: true });
    scrollTo(0, 0);
  }, [first, name]);
  return [
    header(
      { class: "top" },
      span({ class: "brand" }, "Chronik"),
      div(
        { class: "sections" },
        GROUPS.map((group) =>
          Tabs(
            group ?? "More",
            SECTIONS.filter((each) => each.group === group).map((each) => [each.title, href([each.path])]),
            href([first]),
          ),
        ),
      ),
      session.data && CurrentUser(session.data),
      useTheme(),
      Opener("?", "keys", null, { "aria-label": "Keyboard shortcuts" }),
    ),
    main(
      { tabIndex: -1 },
      problem && Notice("bad", oneLine(problem.message)),
      Loaded(session, (known) =>
        mustLogIn(known)
          ? Login({ sso: known.sso, without: known.login === "offered" && (() => setAnonymous(true)) })
          : page({ key: name, name, tab, query, session: known }),
      ),
      query.do === "keys" && Keys(),
    ),
  ];
});

const signOnProblem = await finishSignOn().catch((error) => error);

// A new key discards all state, so nothing that one user has seen remains for the next.
const App = view(() => {
  const changes = useNews("session");
  return Frame({ key: changes, problem: changes === 0 && signOnProblem });
});
const root = document.getElementById("app");
root.replaceChildren();
preact.render(App(), root);
