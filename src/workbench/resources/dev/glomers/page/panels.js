// The words beside the cluster: what is chosen, the followed value, the operations, and what happened.

import { chooseDiagram, describeDiagram } from "./modules/failure-view.js";

const mayAct = () => isSimulated ? past(view.run.phases) < 2 : given.source === "live" && view.run.phases.length < 2 && !view.run.result;

/** What can be done to what is chosen: for each button, its words and the intervention. */
function possibleActs() {
  const { run, chosen } = view, [one, other] = chosen;
  if (!one) return {};
  const all = chosen.toSorted().join(" "), { status } = run.state(one);
  const cut = "cut " + all in latest(run.cuts).unheard ? ["Heal", "mend " + all] : ["Partition", "cut " + all];
  const losing = (from, to) => [`Drop next ${from} → ${to}`, `lose ${from} ${to}`];
  if (other) return { cut, lose: losing(one, other), loseBack: losing(other, one) };
  if (status === "killed") return { cut, kill: ["Start", "start " + one] };
  return { cut, kill: ["Kill", "kill " + one], pause: status === "paused" ? ["Resume", "resume " + one] : ["Pause", "pause " + one] };
}

/** The controls stay in place while the run changes, and so does the focus. */
function drawChosen(run) {
  const [one, other] = view.chosen, possible = possibleActs(), recorded = given.source === "recording";
  write(ui.name, other ? `Link ${one} – ${other}` : one ?? "Click a node or a link");
  write(ui.advice, recorded ? "This is a recording: it cannot be changed."
    : !mayAct() ? "The time for faults is over." + (isSimulated ? " Go back in time to inject one." : "")
    : one ? "" : "You can kill, pause or partition a node, or send it a request.");
  ui.acts.hidden = !one || recorded;
  for (const name of Object.values(ACT_KEYS)) {
    Object.assign(ui[name], { hidden: !possible[name], disabled: !mayAct() });
    write(ui[name], possible[name]?.[0] ?? "");
  }
  ui.ask.hidden = Boolean(other);
  fill(ui.peer, [one, other, run.ids.length], () => run.ids.map(id => new Option(id === one ? "Link to …" : id, id, false, id === (other ?? one))));
  fill(ui.examples, [...run.examples.values()], () => [...run.examples.values()].map(body => new Option(body)));
  fill(ui.held, [run, one, other, one && view.index], () =>
    one && !other ? facts(run, one).map(([name, value]) => [make("dt", name), make("dd", value)]) : []);
  const { fields = {}, changedFields = [] } = one && !other ? run.state(one) : {};
  fill(ui.fields, [fields, one], () => Object.entries(fields).map(([name, text]) =>
    [make("dt", name), make("dd", make(changedFields.includes(name) ? "mark" : "span", text))]));
}

function facts(run, id) {
  const message = latest(run.nodes.get(id).sent), { operation } = latest(run.nodes.get(id).answered) ?? {};
  // Of a map of numbers only those matter in which another node is further.
  const behind = (name, own) => {
    const most = {};
    for (const other of run.ids) {
      for (const [key, number] of Object.entries(run.state(other).holds[name] ?? {})) most[key] = Math.max(most[key] ?? 0, number);
    }
    const less = Object.keys(most).filter(key => (own[key] ?? 0) < most[key]).map(key => `${most[key] - (own[key] ?? 0)} from ${key.split(".")[0]}`);
    return less.length ? "all updates but " + some(less, 4) : "all updates that any node holds";
  };
  const told = (name, value) => isMap(value) ? behind(name, value) : Array.isArray(value) ? some(value) || "none" : String(value);
  return [
    ...Object.entries(shownBy(id)).map(([name, value]) => [name === "has" ? "holds" : name, told(name, value)]),
    ["*", whyAhead(run, id)],
    ["last sent", message && describeSending(message)],
    ["last answer", operation && describeCompletion(operation)],
  ].filter(([, value]) => value);
}

/** A line of a list, whose time leads to its moment. */
const row = (step, ...words) => make("li", make("button.when", seconds(step.time), { onclick: () => goTo(step) }),
  make(step.bad ? "span.bad" : "span", words.length ? words : step.tell()));

/** A row that stays in its list is the same element, and so keeps the focus. */
const keptRow = step => step.row ??= row(step);

function drawFollowed(run) {
  const { followed } = view;
  ui.followed.hidden = !followed;
  ui.clients.hidden = Boolean(followed);
  ui.chosen.hidden = Boolean(followed) && !view.chosen.length;
  if (!followed) return;
  const lacking = run.ids.filter(id => !hasFollowed(id)), carried = past([...followed.carriers]);
  const who = lacking.length === run.ids.length ? "No node holds it." : lacking.length ? `It is still missing at ${some(lacking)}.` : "All nodes hold it.";
  write(ui.value, "Following: " + describeTask(followed.operation));
  write(ui.whereabouts, `${who} ${run.result?.whole === false ? "At least " : ""}${plural(carried, "message")} carried it so far${followed.byText ? ", judging by their text" : ""}.`);
  // What one node sent to many at once is one line.
  const lines = [...Map.groupBy(followed.steps, step => step.has && step.by ? [step.by.src, step.by.type, step.time].join() : step).values()];
  fill(ui.way, [followed], () => lines.map(([step, ...more]) => !more.length ? row(step)
    : row(more.at(-1), `${some([step, ...more].map(each => each.id), 4)} receive it from ${step.by.src}, in ${step.by.type} messages.`)));
  lines.forEach(([step], i) => ui.way.children[i].classList.toggle("later", step.at >= view.index));
}

function operationRow(operation) {
  const { number, outcome, request } = operation, ended = operation.endAt < view.index, followable = Boolean(canFollow(operation));
  const invocation = () => {
    const sentence = describeInvocation(operation), task = describeTask(operation), start = sentence.indexOf(task);
    return followable ? [sentence.slice(0, start), make("button.value", sentence.slice(start), { onclick: () => follow(number) })] : [sentence];
  };
  return (operation.rows ??= {})[[ended, followable, Boolean(request)]] ??= row(operation, ...invocation(), " ",
    ended ? make("span.reply." + outcome, describeCompletion(operation)) : make("span.reply.hint", "The client waits …"));
}

function drawLists(run) {
  // A list that moves cannot be clicked.
  if (!view.playing || !ui.operations.matches(":hover, :focus-within")) {
    const rows = recent(run.operations, 14).map(operationRow);
    fill(ui.operations, rows, () => rows);
  }
  const finds = run.finds.filter(find => find.time <= view.now);
  fill(ui.anomalies, finds, () => finds.map(keptRow));
  ui.detected.hidden = !finds.length;
  const notes = [...recent(run.notes, 20), ...recent(run.logs, 3)].sort((a, b) => b.at - a.at);
  fill(ui.happenings, notes, () => notes.map(keptRow));
  const step = latest(run.steps);
  const stopped = !view.playing && step;
  fill(ui.moment, [stopped], () => stopped ? [make("small", seconds(step.time)), " ", step.tell()]
    : [make("span.hint", "Step with ◂ and ▸ to read what each event means.")]);
  fill(ui.raw, [stopped, view.showsJson], () => stopped && view.showsJson ? [brief(step.json() ?? "", 5000)] : []);
  ui.json.ariaPressed = view.showsJson;
  write(ui.time, seconds(view.now));
  write(ui.play, view.playing ? "Stop" : "Play");
  write(ui.pace, view.speed === Infinity ? "top" : view.speed + " ×");
}

const programOf = run => programs.ofRun(run.setting, view.address);

function drawSolutions(run) {
  const current = programOf(run), faults = run.setting.options["--nemesis"].split(",");
  // Our solutions cannot repeat a test with faults that only a module supports, such as preemption.
  const needsModule = faults.some(fault => run.setting.faults?.includes(fault) && !given.faults.includes(fault));
  const offered = needsModule ? [current] : programs.ofPart(run.setting.part, current);
  // A recording or a live run cannot be switched, and may be of the user's own program.
  fill(ui.solutions, [run, view.address], () => !isSimulated ? [current.name !== "tuned" && make("a", current.name, { ariaCurrent: true })]
    : offered.map(program => tabLink(labelOf(program), withProgram(view.address, program), isSameProgram(program, current))));
  ui.home.href = "#" + (programs.startTabs().find(tab => tab.preference === preferenceFor(current))?.address ?? "");
}

/** Whether a run is the one that the guide to its part and solution suggests. */
function isSuggestedRun(run) {
  const { part } = run.setting, program = programOf(run), { suggestion } = isSimulated ? guides.describe(part, program) : {};
  return Boolean(suggestion) && isSameRun(view.address, guides.addressOf(part, program, suggestion));
}

const showsDiagram = () => view.prefersDiagram && view.run.failures.length > 0;

function drawFailure(run) {
  const failure = run.failures.at(-1);
  ui.views.hidden = !failure;
  ui.explanation.hidden = !showsDiagram();
  ui.toDiagram.ariaCurrent = showsDiagram();
  ui.toAnimation.ariaCurrent = !showsDiagram();
  if (!showsDiagram()) return;
  write(ui.provenance, describeDiagram(failure, run.awaitsDiagram));
  fill(ui.sequence, [failure, ui.sequence.clientWidth], () => [chooseDiagram(failure, ui.sequence.clientWidth)]);
}

const describeExcuse = result => result?.excuse && `This run has no verdict: ${result.excuse}.`;

function bannerRows(run) {
  const { part } = run.setting, program = programOf(run), [failure] = run.failures;
  const { task, summary, suggestion } = isSimulated ? guides.describe(part, program) : { task: guides.describe(part, program).task };
  const isSuggested = isSuggestedRun(run), excuse = describeExcuse(run.result);
  return [
    ["Note", excuse], ["Note", view.notice], ["Note", run.discarded.length > 0 && `Discarded from this run: ${some(run.discarded)}.`],
    ["Task", task], ["Solution", summary],
    ["This run", isSuggested && `${suggestion.action} ${suggestion.outcome}`],
    ["Try", suggestion && !isSuggested && !failure && suggestionLink(part, program, suggestion)],
    ["Failure", failure && make(excuse ? "span" : "b.bad", failure.sentence)],
  ].filter(([, content]) => content).map(([label, content]) => make(label === "Note" ? "p.notice" : "p", make("b.label", label), " ", make("span", content)));
}

/** A shrunk test lists its operations and its faults, and no others take place, whatever its rate and its nemesis are. */
function describeSelection(list, thing) {
  const all = list.split(",");
  return list === "none" ? `no random ${thing}s` : `only ${thing}${all.length > 1 ? "s" : ""} ${some(all)}`;
}

function drawHeader(run) {
  const { setting: { part, seed, options, properties }, ids, result } = run;
  write(ui.part, part);
  drawSolutions(run);
  const isShrunk = "--operations" in options;
  write(ui.about, [given.source === "live" && "live", result?.official === false && "not the official test", plural(ids.length, "node"),
    isShrunk ? describeSelection(options["--operations"], "operation") : options["--rate"] + " ops/s", `latency ${options["--latency"]} ms`,
    options["--nemesis"] !== "none" && (isShrunk ? describeSelection(options["--faults"], "fault") : options["--nemesis"].replaceAll(",", ", ")), "seed " + seed,
    ...Object.entries(properties).map(pair => pair.join("="))].filter(Boolean).join(" · "));
  const unjudged = ["inconclusive", "no verdict"].includes(result?.verdict);
  write(ui.verdict, result ? result.verdict + " ↓" : run.isWhole ? "no verdict" : "running …");
  ui.verdict.className = "badge " + (!result || unjudged ? "hint" : result.verdict === "valid" ? "ok" : "bad");
  fill(ui.banner, [run, result, run.failures[0]], () => bannerRows(run));
}
