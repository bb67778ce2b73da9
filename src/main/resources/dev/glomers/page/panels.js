// The words beside the cluster: what is chosen, the followed value, the operations, and what happened.

const mayAct = () => isSimulated ? past(view.run.phases) < 2 : given.source === "live" && view.run.phases.length < 2 && !view.run.result;

/** What can be done to what is chosen: for each button, its words and the intervention. */
function possibleActs() {
  const { run, chosen } = view, [one, other] = chosen;
  if (!one) return {};
  const all = chosen.toSorted().join(" "), { status } = run.state(one);
  const cut = "cut " + all in latest(run.cuts).unheard ? ["Mend", "mend " + all] : [other ? "Cut" : "Cut off", "cut " + all];
  const losing = (from, to) => [`Lose next ${from} → ${to}`, `lose ${from} ${to}`];
  if (other) return { cut, lose: losing(one, other), loseBack: losing(other, one) };
  if (status === "killed") return { cut, kill: ["Start", "start " + one] };
  return { cut, kill: ["Kill", "kill " + one], pause: status === "paused" ? ["Resume", "resume " + one] : ["Pause", "pause " + one] };
}

/** The controls stay in place while the run changes, and so does the focus. */
function drawChosen(run) {
  const [one, other] = view.chosen, possible = possibleActs(), recorded = given.source === "recording";
  write(ui.name, other ? `Link ${one} – ${other}` : one ?? "Click a node or a link");
  write(ui.advice, recorded ? "This is a recording: it cannot be changed."
    : !mayAct() ? "The time for faults is over." + (isSimulated ? " Go back to do something." : "")
    : one ? "" : "Then kill it, pause it, cut it, or ask it for something.");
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
    return less.length ? "all but " + some(less, 4) : "all that any node has";
  };
  const told = (name, value) => isMap(value) ? behind(name, value) : Array.isArray(value) ? some(value) || "none" : String(value);
  return [
    ...Object.entries(shownBy(id)).map(([name, value]) => [name, told(name, value)]),
    ["*", whyAhead(run, id)],
    ["last sent", message && `${message.type} to ${message.dest}${message.reason && ", because " + message.reason}`],
    ["last answer", operation && brief(operation.answer ?? `${operation.words}: ${operation.result}`, 110)],
  ].filter(([, value]) => value);
}

/** A line of a list, whose time leads to its moment. */
const row = (step, ...words) => make("li", make("button.when", seconds(step.time), { tabIndex: -1, onclick: () => goTo(step) }),
  make(step.bad ? "span.bad" : "span", words.length ? words : step.tell()));

function drawFollowed(run) {
  const { followed } = view;
  ui.followed.hidden = !followed;
  ui.clients.hidden = Boolean(followed);
  ui.chosen.hidden = Boolean(followed) && !view.chosen.length;
  if (!followed) return;
  const lacking = run.ids.filter(id => !hasFollowed(id)), carried = past([...followed.carriers]);
  const who = lacking.length === run.ids.length ? "No node has it." : lacking.length ? `Still without it: ${some(lacking)}.` : "All nodes have it.";
  write(ui.value, followed.operation.words);
  write(ui.whereabouts, `${who} ${plural(carried, "message")} carried it so far${followed.byText ? ", judging by their text" : ""}.`);
  // What one node sent to many at once is one line.
  const lines = [...Map.groupBy(followed.steps, step => step.has && step.by ? [step.by.src, step.by.type, step.time].join() : step).values()];
  fill(ui.way, [followed], () => lines.map(([step, ...more]) => !more.length ? row(step)
    : row(more.at(-1), `${some([step, ...more].map(each => each.id), 4)} get it from ${step.by.src}, in ${step.by.type}`)));
  lines.forEach(([step], i) => ui.way.children[i].classList.toggle("later", step.at >= view.index));
}

function operationRow(operation) {
  const { node, words, number, outcome, result } = operation, ended = operation.endAt < view.index, followable = Boolean(canFollow(operation));
  return (operation.rows ??= {})[[ended, followable]] ??= row(operation, make("b", node), " ",
    followable ? make("button.value", words, { onclick: () => follow(number) }) : words, " ", ended ? make("span." + outcome, brief(result, 70)) : "…");
}

function drawLists(run) {
  // A list that moves cannot be clicked.
  if (!view.playing || !ui.operations.matches(":hover, :focus-within")) {
    const rows = recent(run.operations, 14).map(operationRow);
    fill(ui.operations, rows, () => rows);
  }
  const notes = [...run.finds.filter(find => find.time <= view.now), ...[...recent(run.notes, 20), ...recent(run.logs, 3)].sort((a, b) => b.at - a.at)];
  fill(ui.happenings, notes, () => notes.map(step => row(step)));
  const step = latest(run.steps);
  write(ui.moment, view.playing || !step ? "" : `${seconds(step.time)}: ${step.tell()}`);
  write(ui.time, seconds(view.now));
  write(ui.play, view.playing ? "Stop" : "Play");
  write(ui.pace, view.speed === Infinity ? "top" : view.speed + " ×");
}

function drawHeader({ setting: { part, seed, options, properties }, ids, result }) {
  write(ui.part, part);
  write(ui.about, [given.source === "live" && "live", plural(ids.length, "node"), options["--rate"] + " ops/s", `latency ${options["--latency"]} ms`,
    options["--nemesis"] !== "none" && options["--nemesis"].replaceAll(",", ", "), "seed " + seed,
    ...Object.entries(properties).map(pair => pair.join("="))].filter(Boolean).join(" · "));
  const unjudged = result?.verdict === "valid" && result.history_skipped;
  write(ui.verdict, !result ? "running …" : (unjudged ? "not checked" : result.verdict) + " ↓");
  ui.verdict.className = "badge " + (!result || unjudged ? "hint" : result.verdict === "valid" ? "ok" : "bad");
  const cause = result?.causes[0], guide = isSimulated && GUIDES[part];
  fill(ui.banner, [cause, guide, view.notice], () => view.notice ? [view.notice]
    : cause ? [make("b.bad", cause.what), " ", cause.remedy] : guide ? [guide[1], " ", trial(part)] : []);
}
