import { request, setToken } from "../api.js";
import { chronik } from "../format.js";
import { Field, Form, useFields, useWork } from "../forms.js";
import { Button, Command, Row, Soft } from "../parts.js";
import { beginSignOn, redirectUri } from "../sign-on.js";
import { tags, view } from "../view.js";

const { button, h1 } = tags;

const SignOn = view(() => {
  const work = useWork(beginSignOn);
  return [
    Row(Button("Log in with single sign-on", work.run, { class: "main", disabled: work.busy })),
    work.problem,
    Soft(`The identity provider must allow the redirect URI ${redirectUri}`),
  ];
});

export const Login = view(({ sso, without }) => {
  const [body, field] = useFields({});
  const work = useWork(async () => setToken((await request("POST", "session", { body })).token));
  return Form(
    work.run,
    { class: "card stack login" },
    h1("Log in"),
    sso && SignOn(),
    Soft(`${sso ? "Or log" : "Log"} in as a user of this cluster. The cluster's ACLs decide what you can do.`),
    Field("User", { ...field("user"), required: true, autocomplete: "username" }),
    Field("Password", { ...field("password"), required: true, type: "password", autocomplete: "current-password" }),
    work.problem,
    Row(
      button({ class: sso ? null : "main", disabled: work.busy }, "Log in"),
      without && Button("Continue anonymously", without),
    ),
    Soft("To set the administrator's password, run:"),
    Command(chronik("security user set", "admin")),
  );
});
