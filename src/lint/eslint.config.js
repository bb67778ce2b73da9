import js from "@eslint/js";
import globals from "globals";

export default [
  js.configs.recommended,
  {
    // The scripts outside modules/ share global variables. A module may use only the browser's.
    languageOptions: { globals: globals.browser },
    rules: { "max-len": ["error", { code: 100 }] },
  },
];
