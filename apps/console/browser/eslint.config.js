import js from "@eslint/js";
import globals from "globals";

const libraries = { preact: "readonly", preactHooks: "readonly", uPlot: "readonly" };

export default [
  js.configs.recommended,
  { languageOptions: { globals: { ...globals.browser, ...libraries } } },
  { files: ["**/browser/*"], languageOptions: { globals: globals.node } },
];
