/** Goes through user groups, revoked users and logins. Begins and ends on the security page of an administrator. */
export async function manageUsers(page, look) {
  const dialog = page.locator("dialog");
  const click = (name, within = page) => within.getByRole("button", { name, exact: true }).first().click();
  const cell = (title, hasText) => page.locator(`td[data-title="${title}"]`, { hasText }).first();
  async function submit(opener, fields, verb) {
    await click(opener);
    for (const [name, text] of Object.entries(fields))
      await dialog.getByRole("textbox", { name, exact: true }).fill(text);
    await click(verb, dialog);
  }
  const member = { Group: "/team/<b>ops", User: "CN=eve,O=shop" };

  await submit("Add an ACL", { User: `Group:${member.Group}`, Name: "ops" }, "Add");
  await cell("Principal", /^Group:\/team\/<b>ops$/).waitFor();
  await submit("Add a member", member, "Add");
  await click("Remove member");
  // A click before the cost is shown only shows it.
  await dialog.getByText("loses").first().waitFor();
  await click("Remove", dialog);
  await cell("Member", member.User).waitFor({ state: "detached" });
  await submit("Add a member", member, "Add");
  await cell("Group", member.Group).waitFor();
  await look("user-groups");
  await submit("Revoke a user", { User: member.User }, "Revoke");
  await dialog.getByText("1 membership").waitFor();
  await click("Close", dialog);
  await submit("Reinstate", {}, "Reinstate");
  await cell("User", member.User).waitFor({ state: "detached" });

  await page.getByRole("link", { name: "Logins" }).click();
  await cell("Method", "password").waitFor();
  await look("logins");
  await page.getByRole("link", { name: "Security" }).click();
}
