// How a run is chosen: from the parts, by settings, by a link, or by a saved failure.

import { Guides, isSameRun } from "./modules/guides.js";
import { isSameProgram, labelOf, preferenceFor, Programs, withProgram } from "./modules/programs.js";
import { addressOfSavedFailure } from "./modules/saved-failure.js";

const guides = new Guides(given.guides, given.parts ?? [], given.format);
const programs = new Programs(given);

const textOf = address => String(address).replaceAll("+", "%20");

const tabLink = (label, address, ariaCurrent) => make("a", label, { href: "#" + textOf(address), ariaCurrent });

/** A link to the suggested run, followed by what will happen in that run. */
const suggestionLink = (part, program, suggestion) =>
  [make("a", suggestion.action, { href: "#" + textOf(guides.addressOf(part, program, suggestion)) }), " ", suggestion.outcome];

function partCard(part, preference) {
  const program = programs.preferred(part, preference), isFirst = part === guides.parts[0];
  const { title, task, summary, suggestion } = guides.describe(part, program);
  return make(isFirst ? "div.card.first" : "div.card",
    make("small", part, isFirst && " · begin here", program.isOwn ? " · " + labelOf(program)
      : program.name !== preference && (preference === "own" ? " · our tuned solution" : " · tuned solution only")),
    make("h2", make("a", title ?? part, { href: "#" + textOf(guides.addressOf(part, program)) })),
    task && make("p", task), summary && make("p.hint", summary),
    suggestion && make("p.suggestion", make("b", "Try: "), suggestionLink(part, program, suggestion)));
}

function drawStart(address) {
  const tabs = programs.startTabs(), { preference } = tabs.find(tab => tab.preference === address.get("solution")) ?? tabs.at(-1);
  ui.choosing.hidden = !programs.textbookParts.length;
  ui.tunedHint.hidden = !tabs.some(tab => tab.preference === "tuned");
  fill(ui.preference, [preference], () => tabs.map(tab => tabLink(tab.label, tab.address, tab.preference === preference)));
  fill(ui.parts, [preference], () => guides.parts.map(part => partCard(part, preference)));
}

async function openFailure(file) {
  const address = addressOfSavedFailure(new Uint8Array(await file.arrayBuffer()));
  if (address) location.hash = textOf(address);
  else write(ui.failure, file.name + " is no saved failure: glomers simulate --save writes one.");
}

const USUAL = ["seed", "node-count", "rate", "time-limit", "latency", "latency-dist", "concurrency", "nemesis-interval"];
const CHOICES = { "latency-dist": ["constant", "uniform", "exponential"], victims: ["all", "minority", "one"], heal: ["all", "core", "none"] };

function openSettings() {
  const { seed, options, properties } = view.run.setting;
  const fields = [["seed", "", "Another seed draws other operations and faults."], ...given.options].filter(([name]) => name !== "nemesis");
  const field = ([name, label, description]) => {
    const value = name === "seed" ? seed : options["--" + name] === "" ? "true" : options["--" + name] ?? "";
    const control = CHOICES[name] ? make("select", [...new Set([...CHOICES[name], value])].map(each => new Option(each))) : make("input");
    return make("label", name, label.match(/^<(m?s)>$/)?.[1].replace(/.+/, " ($&)"), Object.assign(control, { name, value, was: value }), make("small", description));
  };
  const usual = "--operations" in options ? [...USUAL, "faults", "operations"] : USUAL;
  ui.usual.replaceChildren(...fields.filter(([name]) => usual.includes(name)).map(field));
  ui.rare.replaceChildren(...fields.filter(([name]) => !usual.includes(name)).map(field));
  ui.faults.replaceChildren(...(view.run.setting.faults ?? given.faults).map(value =>
    make("label", make("input", { type: "checkbox", value, checked: options["--nemesis"].split(",").includes(value) }), " " + value)));
  ui.form.properties.value = Object.entries(properties).map(pair => pair.join("=")).join("\n");
  ui.form.done.value = acts().join("\n");
  write(ui.refusal, "");
  ui.settings.showModal();
}

const HEADINGS = new Map([["nemesis", "Random faults"], ["do", "Injected faults and requests"]]);

/** A refusal names a setting as an option or a property. The name stays only if the user has typed that property. */
const withFieldNames = (refusal, address) => refusal?.replace(/(?:--|glomers\.part\.)([a-z][a-z-]*)/g, (setting, name) =>
  !address.has(setting) && (address.has(name) || name in ui.form.elements) ? HEADINGS.get(name) ?? name : setting);

function addressOfSettings() {
  const current = new Map([...view.address, ...new URLSearchParams(view.run.setting.address)]);
  const next = new URLSearchParams([...current].filter(([name]) => !/^(at|follow|do|glomers\..*)$/.test(name)));
  const lines = field => field.value.split("\n").map(line => line.trim()).filter(Boolean);
  for (const { name, value } of [...ui.form.elements].filter(each => "was" in each && each.value !== each.was)) {
    if (value.trim()) next.set(name, value.trim());
    else next.delete(name);
  }
  next.set("nemesis", [...ui.faults.querySelectorAll(":checked")].map(each => each.value).join() || "none");
  lines(ui.form.properties).map(line => line.split(/\s*=\s*(.*)/)).forEach(([name, value = ""]) => next.set(name, value));
  if (next.has("glomers.solution")) ["solution", "bean"].forEach(name => next.delete(name));
  lines(ui.form.done).forEach(act => next.append("do", act));
  return next;
}
