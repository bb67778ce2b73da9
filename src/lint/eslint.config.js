import js from "@eslint/js";
import globals from "globals";

export default [
  js.configs.recommended,
  { rules: { "max-len": ["error", { code: 100 }] } },
  {
    // The scripts outside modules/ share global variables. A module may use only the browser's.
    files: ["**/page/modules/*.js"],
    languageOptions: { globals: globals.browser },
  },
  {
    files: ["**/guest/**/*.mjs"],
    languageOptions: { globals: globals.nodeBuiltin },
  },
];
