// What is said of the whole run, below the cluster.

const LONGEST_STORY = 150, LONGEST_LIST = 500;

const table = (heads, rows) =>
  make("table", make("tr", heads.map(each => make("th", each))), rows.map(cells => make("tr", cells.map(each => make("td", each)))));
const section = (title, ...content) => make("section", make("h2", title), ...content);

/** The figures count only the messages that Maelstrom's test would see, but the nodes go on sending during our further checks. */
const allServerMessages = result =>
  Object.entries(result.traffic).filter(([kind]) => kind.startsWith("servers ")).reduce((sum, [, [messages]]) => sum + messages, 0);

function summaryOf({ result, ids, end }) {
  const anomalies = result.anomalies.map(each =>
    make("p", make("b.bad", each.kind), each.beyond_maelstrom && " (Maelstrom does not look for it)", " ", each.words));
  const allMessages = allServerMessages(result);
  const scope = allMessages > result.messages && `until Maelstrom's test would end; ${count(allMessages)} in the whole run`;
  const figures = [...result.figures, ["messages between servers", count(result.messages), "", "", scope]].map(([name, value, limit, goal, remark]) =>
    make("div.card", make("small", name), make("b", value), make("small", [limit && "limit " + limit, goal && "goal " + goal, remark].filter(Boolean).join(", "))));
  return [
    make("h2", "The whole run"),
    result.excuse && make("p.info", describeExcuse(result)),
    make("p", `${plural(result.operations, "operation")} in ${Math.round(end / SECOND)} s on ${plural(ids.length, "node")}. `, result.sentences.join(" ")),
    anomalies.slice(0, 5),
    anomalies.length > 5 && make("details", make("summary", `${anomalies.length - 5} more`), anomalies.slice(5)),
    make("div.figures", figures),
    result.counted && make("p.hint", "Counted by the checker: " + result.counted),
    result.unchecked.map(words => make("p.hint", "Not checked: " + words)),
    !result.whole && make("p.info", "There were too many messages: the later ones are counted, but not drawn."),
    make("p", make("code", command()), " ", make("small", "glomers " + given.version)),
  ];
}

/** The faults, together with the kills and pauses that are part of no fault, such as the user's. */
function faultTable({ faults, stops }) {
  const periods = [...faults.map(fault => ({ ...fault, words: describeFaultStart(fault.name, fault.what) })),
    ...stops.filter(stop => !stop.isPartOfFault).map(stop => ({ ...stop, words: `${stop.name} is ${stop.status}.` }))];
  return table(["from", "to", "what"], periods.sort((a, b) => a.at - b.at).map(({ time, end, words }) =>
    [...[time, end].map(each => each < Infinity && seconds(each).replace(" ", "\u00a0")), words]));
}

function outageTable({ nodes }) {
  const affected = [...nodes.values()].flatMap(node => node.affected).filter(each => each.lost || each.redelivered || waits(each));
  const ofServers = countFates(affected.filter(each => !each.operation)), ofClients = countFates(affected.filter(each => each.operation));
  return table(["fate", "from servers", "from clients"], ofServers.map(([fate, number], i) => [fate, count(number), count(ofClients[i][1])]));
}

function tablesOf(run) {
  const { result, steps, notes, faults, stops, logs } = run;
  const traffic = Object.entries(result.traffic).sort(([, [a]], [, [b]]) => b - a).map(([kind, [messages, bytes]]) =>
    [kind.replace(/\w+ /, ""), kind.split(" ")[0], count(messages), result.operations > 0 && count(messages / result.operations), count(Math.round(bytes / messages))]);
  const uncounted = allServerMessages(result) - result.messages;
  const list = all => [make("ol.events", all.slice(0, LONGEST_LIST).map(step => row(step))),
    all.length > LONGEST_LIST && make("p.hint", `These are the first ${LONGEST_LIST} entries.`)];
  return [
    section("The story", list(steps.length <= LONGEST_STORY ? steps : notes)),
    section("Messages by type", { className: "traffic" }, table(["type", "with", "messages", "per op", "bytes"], traffic),
      uncounted > 0 && make("p.hint", `The servers sent ${count(uncounted)} of these messages after Maelstrom's test would have ended. The figures above count only their first ${count(result.messages)}.`)),
    faults.length + stops.length > 0 && section("Faults", make("p", result.effects), faultTable(run)),
    stops.length > 0 && section("Messages to nodes that were down", { className: "outages" }, outageTable(run)),
    logs.length > 0 && section("What the nodes logged", list(logs)),
  ];
}

function drawResults(run) {
  ui.results.hidden = !run.result;
  if (!run.result) return;
  fill(ui.summary, [run], () => summaryOf(run));
  fill(ui.tables, [run, innerWidth, ink.back], () => {
    drawLatencies(run);
    return tablesOf(run);
  });
}
