// Loads runs, moves through them, and listens to the user.

import { SPEEDS, startingSpeed } from "./modules/pace.js";
import { drawPictures } from "./modules/pictures.js";

const ACT_KEYS = { k: "kill", p: "pause", c: "cut", l: "lose", L: "loseBack" };

const acts = () => view.address.getAll("do");
const timeOf = text => Math.round(parseFloat(text) * SECOND);
const exact = nanos => (nanos / SECOND).toFixed(9).replace(/\.?0+$/, "");

/** A moment is a time; amid the events of one time it is also how many of them have happened. */
function writeAddress() {
  const { run, address, now, index } = view;
  // A link that was just clicked has changed the address, but is not open yet.
  if (!isSimulated || !run || view.goal || location.hash !== view.hash) return;
  const amid = run.events[index]?.[1] <= now ? ":" + (index - leading(run.events, event => event[1] < now)) : "";
  // A run that has yet to fail keeps its address, which still asks for the diagram.
  if (view.prefersDiagram && !run.result) return;
  address.set("at", showsDiagram() ? "failure" : exact(now) + amid);
  history.replaceState(null, "", "#" + textOf(address));
  view.hash = location.hash;
}
const command = () => view.run.setting.again || `glomers watch '#${textOf(view.address)}'${view.run.setting.module_options ?? ""}`;

// Loading

let loading = new AbortController(), requests = [];

/** The address changes as soon as a run is requested, so that the next action builds on it. */
function setRequests(awaited) {
  requests = awaited;
  view.address = requests.at(-1)?.address ?? view.run?.address;
  changed();
}

/**
 * Shows the run of an address, which is the present run until `from`. If the address is refused, the present run stays,
 * and `complaint` says why.
 */
async function load(address, complaint, from = 0, at = address.get("at")) {
  const mine = Object.assign(new AbortController(), { address, at });
  // The present run lacks the actions of earlier requests, and the events that have yet to arrive.
  from = mine.from = Math.min(from, view.run?.events.at(-1)?.[1] ?? 0, ...requests.map(request => request.from));
  const unchanged = view.run?.events.filter(event => event[1] < from) ?? [];
  let run = null;
  setRequests([...requests, mine]);
  const take = event => {
    if (event[0] === "failed") return fail(event[2]);
    if (event[0] !== "setting") return run.take(event);
    if (!run && !requests.includes(mine)) return mine.abort();
    const hash = event[2].module_hash?.slice(0, 12);
    if (hash && !address.get("module")?.startsWith(hash)) {
      address.set("module", hash);
      view.notice = "Your node has changed. This run is of the new build.";
      // The events before `from` are of the earlier build.
      if (from) {
        mine.abort();
        return load(view.address, complaint, 0, requests.at(-1).at);
      }
    }
    if (loading !== mine) loading.abort();
    loading = mine;
    run = new Run(event[2]);
    unchanged.forEach(each => run.take(each));
    if (!from && given.source !== "live") startPace(run);
    show(run, address, (requests.at(-1) ?? mine).at);
    setRequests(requests.slice(requests.indexOf(mine) + 1));
  };
  const fail = words => {
    if (mine.signal.aborted || run?.result) return;
    write(run ? ui.failure : complaint, complaint === ui.refusal ? withFieldNames(words, address) : words);
    ui.start.hidden = Boolean(view.run) || !isSimulated;
  };
  write(complaint, "");
  await source(`from=${from}&${textOf(address)}`, lines => {
    for (const line of lines) if (line && !mine.signal.aborted) take(JSON.parse(line));
    changed();
  }, mine.signal).catch(problem => fail(problem?.message));
  setRequests(requests.filter(request => request !== mine));
  if (run) Object.assign(run, { isWhole: true, awaitsDiagram: false });
}

function show(run, address, at) {
  Object.entries(run.setting.properties).forEach(([name, value]) => address.set(name, value));
  if (given.source === "simulator" && run.setting.options["--latency-dist"] === "jdk-exponential") {
    view.notice = `An older version drew other latencies for this link. For its very run: glomers watch '#${textOf(address)}'`;
  }
  const goal = at ?? (given.source === "recording" ? "failure" : "begin");
  run.address = address;
  run.discarded = view.run?.address.getAll("do").filter(each => !address.has("do", each))
    .map(each => `${each.replace(/\S+ /, "")} at ${seconds(timeOf(each))}`) ?? [];
  Object.assign(view, { run, goal, followed: null, chosen: view.chosen.filter(id => run.nodes.has(id)) });
  // A suggested run is meant to be watched, and its banner says what to look for.
  view.prefersDiagram = at === "failure" || (at === null && !isSuggestedRun(run));
  view.index = Math.min(view.index, run.events.length);
  if (!view.index) view.now = 0;
  if (isSimulated) document.title = run.setting.part + " · Gossip Glomers";
  ui.settings.close();
  ui.start.hidden = true;
  ui.run.hidden = false;
}

/** Goes to the moment that was asked for, once so much of the run is here. */
function reachGoal({ run, goal, address }) {
  if (goal === "failure") {
    if (!run.isWhole) return;
    // If a value is missing, the moment that matters is the last blow to it, not the read that shows it.
    const found = Math.min(run.end, ...run.finds.map(find => find.time)), missing = run.numbered.get(run.result?.follow);
    const steps = missing && canFollow(missing) ? wayOf(run, missing).steps : [];
    const blow = steps.findLast(step => step.bad && step.time <= found);
    if (steps.length) address.set("follow", missing.number);
    seek(blow?.time ?? found);
    view.span = Math.max(2 * SECOND, missing ? 2 * (view.now - missing.time) : 0);
  } else if (Number.isNaN(timeOf(goal))) {
    if (!run.phases.length && !run.result) return;
    seek(run.phases[0]?.time ?? 0);
    view.playing = !matchMedia("(prefers-reduced-motion: reduce)").matches;
  } else {
    const time = timeOf(goal), amid = Number(goal.split(":")[1]);
    if (run.end <= time && !run.result) return;
    seek(time, amid >= 0 ? leading(run.events, event => event[1] < time) + amid : Infinity);
  }
  view.goal = null;
  writeAddress();
}

function openAddress() {
  const address = new URLSearchParams(location.hash.slice(1));
  loading.abort();
  requests = [];
  Object.assign(view, { hash: location.hash, run: null, playing: false, chosen: [], notice: "", span: 2 * SECOND });
  write(ui.failure, "");
  ui.run.hidden = true;
  ui.start.hidden = !isSimulated || address.has("part");
  if (isSimulated) drawStart(address);
  if (ui.start.hidden) load(address, ui.failure);
}

// What the user does

/** An action takes effect 1 ns after its time. That is too late to drop a message that is drawn in flight but has no latency. */
function timeOfAct(what) {
  const drawn = cluster.lines.map(line => line.message).filter(each => each && !each.lost && what === `lose ${each.src} ${each.dest}`);
  const message = drawn.find(each => each.endAt >= view.index) ?? drawn.findLast(each => each.end < view.now);
  return message ? clamp(endOfFlight(message) - 2, 0, view.now) : view.now;
}

function act(what) {
  if (!mayAct()) return write(ui.slip, "The time for faults and requests is over.");
  if (!isSimulated) return fromServer("do", { method: "POST", body: what }).catch(problem => write(ui.slip, problem.message));
  const next = new URLSearchParams([...view.address].filter(([name, value]) => name !== "do" || timeOf(value) <= view.now));
  // A button changes only once the page shows its fault. Until then, another click must not inject that fault again.
  const shownUntil = Math.min(view.run.events[view.index - 1]?.[1] ?? 0, ...requests.map(request => request.from - 1));
  const isPending = next.getAll("do").some(each => timeOf(each) >= shownUntil && each.endsWith(" " + what));
  if (isPending && !/^(ask|lose) /.test(what)) return;
  const time = timeOfAct(what);
  next.append("do", `${exact(time)} ${what}`);
  // A later operation's number may be another's in the new run.
  if (view.followed?.operation.time > time) next.delete("follow");
  load(next, ui.slip, time + 1, exact(view.now + 1));
}

function slipIn(request) {
  try {
    return !request || typeof JSON.parse(request)?.type === "string" ? "" : 'A request needs a type, as in {"type":"read"}.';
  } catch (problem) {
    return "This is not JSON: " + problem.message;
  }
}

function switchView(prefersDiagram) {
  view.prefersDiagram = prefersDiagram;
  writeAddress();
  changed();
}

function choose(ids) {
  view.chosen = [...new Set(ids)].filter(id => view.run.nodes.has(id));
  write(ui.slip, "");
  changed();
}

function follow(number) {
  if (number) view.address.set("follow", number);
  else view.address.delete("follow");
  view.followed = null;
  writeAddress();
  changed();
}

function seek(time, mostEvents = Infinity) {
  view.now = Math.floor(clamp(time, 0, view.run.end));
  view.index = Math.min(mostEvents, leading(view.run.events, event => event[1] <= view.now));
  changed();
}

/** Stops just after a step, with what nodes hold because of it. */
function goTo({ time, at = Infinity }) {
  const { steps } = view.run;
  Object.assign(view, { playing: false, goal: null, prefersDiagram: false });
  seek(time, steps[past(steps, at + 1)]?.at);
  if (ui.screen.getBoundingClientRect().bottom < innerHeight / 2) ui.screen.scrollIntoView();
}

function step(by, far) {
  const { run, followed, now } = view;
  if (!far) return goTo(run.steps[past(run.steps) - 1 + by] ?? { time: by * run.end });
  const times = (followed?.steps ?? [...run.notes, ...run.finds]).map(each => each.time).sort((a, b) => by * (a - b));
  goTo({ time: times.find(time => by * (time - now) > 0) ?? by * run.end });
}

function play() {
  if (!view.playing && view.run.result && view.now >= view.run.end) seek(view.run.phases[0]?.time ?? 0);
  view.playing = !view.playing;
  changed();
}

function pace(level) {
  ui.speed.value = level;
  view.speed = SPEEDS[ui.speed.value];
  changed();
}

/** The diagram spans ten seconds of watching, so that single messages stay apart at any rate. */
function startPace({ setting }) {
  pace(SPEEDS.indexOf(startingSpeed(setting.options)));
  view.span = view.speed * 10 * SECOND;
}

function zoom(factor) {
  view.span = Math.max(1e5, Math.min(view.span, view.run.end) * factor);
  changed();
}

async function copy(button, text) {
  writeAddress();
  button.words ??= button.textContent;
  try {
    await navigator.clipboard.writeText(text());
    button.textContent = "Copied";
    setTimeout(() => button.textContent = button.words, 1200);
  } catch {
    prompt("Copy this:", text());
  }
}

// Drawing

let frameAsked = false, lastFrame = null, addressTimer = null;

function changed() {
  if (!frameAsked) requestAnimationFrame(frame);
  frameAsked = true;
}

function frame(millis) {
  const { run } = view;
  // Behind a diagram, the animation waits at the moment of the failure.
  if (run && showsDiagram() && (view.playing || view.goal === "begin")) Object.assign(view, { playing: false, goal: "failure" });
  if (run && view.goal) reachGoal(view);
  if (run && view.playing && !view.goal) {
    const live = given.source === "live" && !run.result ? run.end - SECOND / 5 : 0;
    const next = Math.max(live, view.now + clamp(millis - (lastFrame ?? millis), 1, 250) * 1e6 * view.speed);
    seek(Math.min(next, run.result ? run.end : run.end - 1));
    view.playing = view.now < run.end;
  }
  lastFrame = view.playing ? millis : null;
  frameAsked = false;
  if (!run) return;
  if (view.playing) changed();
  // A way grows with the run, but to find it takes too long for each frame.
  const operation = run.numbered.get(view.address.get("follow")), known = run.result ?? Math.floor(run.end / SECOND);
  if (operation && canFollow(operation) && view.followed?.known !== known) view.followed = { ...wayOf(run, operation), known };
  // All words first: a canvas asks for its size, and so for a layout.
  drawHeader(run);
  drawFailure(run);
  if (!showsDiagram()) {
    drawPictures(ui.pictures, run, view.index);
    for (const draw of [placeCards, drawCards, drawChosen, drawFollowed, drawLists, labelCharts, drawCluster, drawOverview, drawDiagram]) draw(run);
  }
  drawResults(run);
  // Browsers refuse to change an address often.
  addressTimer ??= setTimeout(() => addressTimer = writeAddress(), 400);
}

const CLICKS = {
  play, change: openSettings, cancel: () => ui.settings.close(), help: () => ui.keys.showModal(), unfollow: () => follow(),
  first: () => goTo({ time: 0 }), last: () => goTo({ time: Infinity }),
  back: event => step(-1, event.shiftKey), step: event => step(1, event.shiftKey),
  in: () => zoom(0.5), out: () => zoom(2), all: () => zoom(Infinity),
  link: () => copy(ui.link, () => new URL("#" + textOf(view.address), location).href), command: () => copy(ui.command, command),
  json: () => changed(view.showsJson = !view.showsJson),
  toDiagram: () => switchView(true), toAnimation: () => switchView(false),
  verdict: () => ui.results.scrollIntoView(),
  official: () => load(withProgram(new URLSearchParams({ part: view.run.setting.part, v: given.format }), programOf(view.run)), ui.refusal),
  links: event => choose(pointedAt(cluster.lines, event)?.link ?? []),
};
const KEYS = {
  " ": play, ArrowLeft: CLICKS.back, ArrowRight: CLICKS.step, Home: CLICKS.first, End: CLICKS.last,
  "]": CLICKS.in, "[": CLICKS.out, 0: CLICKS.all, "?": CLICKS.help, j: CLICKS.json, o: () => ui.request.focus(),
  "+": () => pace(ui.speed.valueAsNumber + 1), "=": () => KEYS["+"](), "-": () => pace(ui.speed.valueAsNumber - 1),
  d: () => switchView(!showsDiagram() && view.run.failures.length > 0),
  f: () => follow(recent(view.run.operations, 1000).find(canFollow)?.number),
  Escape: () => view.chosen.length ? choose([]) : follow(),
};
for (const [key, name] of Object.entries(ACT_KEYS)) KEYS[key] = CLICKS[name] = () => possibleActs()[name] && act(possibleActs()[name][1]);
for (const [name, action] of Object.entries(CLICKS)) ui[name].onclick = action;

// These buttons offer to undo a fault as soon as it is shown, so they ignore the second click of a double click.
for (const button of [ui.kill, ui.pause, ui.cut]) button.onclick = event => { if (event.detail < 2) CLICKS[button.id](); };

const OPERATED_BY_SPACE = "button, summary, select";
/** A control keeps the focus after a click, and regains it when its dialog closes, but Space must then still play. */
let clickedControl = null;
const takesSpace = control => control.matches("#request:not(:placeholder-shown)") || (control.matches(OPERATED_BY_SPACE) && control !== clickedControl);

ui.run.onpointerdown = ({ target }) => { clickedControl = target.closest(OPERATED_BY_SPACE) ?? clickedControl; };
onkeydown = event => {
  const { key, target } = event;
  if (!view.run || event.ctrlKey || event.metaKey || event.altKey || target.closest("dialog")) return;
  if (key === "Tab") clickedControl = null;
  // The other keys would act on the hidden animation, and some of them scroll the page.
  if (showsDiagram() && !["d", "?"].includes(key)) return;
  if (!showsDiagram() && KEYS[key]) view.prefersDiagram = false;
  if (key === "Enter" && event.shiftKey && target.matches(".node")) target.onclick(event);
  else if (key === "Escape" && target.matches("input")) target.blur();
  else if ((key === " " ? takesSpace(target) : target.matches("input, select")) || !KEYS[key]) return;
  else KEYS[key](event);
  event.preventDefault();
};
onsubmit = event => event.target.method === "dialog";
ui.form.onsubmit = () => load(addressOfSettings(), ui.refusal);
ui.opening.onsubmit = () => location.hash = ui.pasted.value.trim().replace(/^[^#]*#|'$/g, "");
ui.ask.onsubmit = () => {
  const request = ui.request.value.trim(), slip = slipIn(request);
  write(ui.slip, slip);
  ui.request.ariaInvalid = Boolean(slip);
  ui.request.focus();
  if (!slip) act(`ask ${view.chosen[0]} ${request}`.trim());
};
ui.saved.onchange = () => openFailure(ui.saved.files[0]).then(() => ui.saved.value = "");
ui.peer.onchange = () => choose([view.chosen[0], ui.peer.value]);
ui.speed.oninput = () => pace(ui.speed.value);

ui.overview.onpointerdown = ui.overview.onpointermove = event => {
  if (!event.buttons) return;
  ui.overview.setPointerCapture(event.pointerId);
  goTo({ time: event.offsetX / ui.overview.clientWidth * view.run.end });
};
ui.links.onpointermove = event => showTip(cluster.lines.filter(line => line.message), event);
ui.latencies.onpointermove = event => showTip(charts.latencies, event);
ui.diagram.onpointermove = event => {
  if (!event.buttons) return showTip(charts.diagram, event);
  const shift = event.movementX / ui.diagram.clientWidth * Math.min(view.span, view.run.end);
  charts.from -= shift;
  goTo({ time: view.now - shift });
};
ui.diagram.onwheel = event => {
  if (!event.ctrlKey) return;
  event.preventDefault();
  zoom(event.deltaY > 0 ? 1.25 : 0.8);
};
// A diagram that arrives later must not interrupt a user who has begun to explore the animation.
for (const area of document.querySelectorAll("#stage, aside, footer")) area.addEventListener("pointerdown", () => view.prefersDiagram = false);
onpointerout = () => ui.tip.hidden = true;
onhashchange = openAddress;
new ResizeObserver(changed).observe(ui.cluster);
new ResizeObserver(changed).observe(ui.sequence);
matchMedia("(prefers-color-scheme: dark)").onchange = () => changed(readInks());

document.querySelectorAll(".simulated").forEach(each => each.hidden = !isSimulated);
ui.diagram.classList.toggle("tall", given.source === "recording");
readInks();
pace(SPEEDS.indexOf(given.source === "live" ? 1 : view.speed));
openAddress();
