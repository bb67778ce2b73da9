// Where events come from. A source hands the lines of a query's run to `take`, until it is aborted.

function unpacked(packed = given.packed) {
  const text = atob(packed), bytes = new Uint8Array(text.length);
  for (let i = 0; i < text.length; i++) bytes[i] = text.charCodeAt(i);
  return new Response(bytes).body.pipeThrough(new DecompressionStream("gzip"));
}

async function readLines(stream, take) {
  const reader = stream.pipeThrough(new TextDecoderStream()).getReader();
  for (let rest = "", part = await reader.read(); !part.done; part = await reader.read()) {
    const lines = (rest + part.value).split("\n");
    rest = lines.pop();
    take(lines);
  }
}

async function fromServer(path, options) {
  const answer = await fetch(path, options).catch(() => {
    throw new Error("The command that served this page has ended: start it again.");
  });
  if (!answer.ok) throw new Error(await answer.text());
  return answer.body;
}

/** Runs in a worker, so that the page shows a run's beginning while the rest is simulated. The loader has `config`. */
async function simulate({ data: { code, query } }) {
  let lines = [], sent = 0;
  const send = done => postMessage({ lines: lines.splice(0), done });
  try {
    self.simulator ??= await TeaVM.wasmGC.load(code);
    self.simulator.exports.run(config, query, line => {
      lines.push(line);
      if (sent === 0 || !line || performance.now() - sent > 40) {
        send(false);
        sent = performance.now();
      }
    });
  } catch (problem) {
    const hint = self.simulator ? "" : "This needs WebAssembly GC: Chrome 119, Firefox 120, Safari 18.2, or later. ";
    lines.push(JSON.stringify(["failed", 0, hint + problem]));
  }
  send(true);
}

function simulator() {
  // Firefox can deadlock the tab if a worker is the first to read the clock, and does so while the page is painted.
  performance.now();
  const idle = [];
  const unpacking = Promise.all([new Response(unpacked()).arrayBuffer(), new Response(unpacked(given.loader)).text().then(loader => {
    const script = URL.createObjectURL(new Blob([loader, "\nonmessage = " + simulate], { type: "text/javascript" }));
    idle.push(new Worker(script));
    return script;
  })]);
  return async (query, take, signal) => {
    const [code, script] = await unpacking;
    signal.throwIfAborted();
    const worker = idle.pop() ?? new Worker(script);
    await new Promise((resolve, reject) => {
      signal.onabort = () => reject(worker.terminate());
      worker.onerror = reject;
      worker.onmessage = ({ data }) => {
        take(data.lines);
        if (data.done) resolve();
      };
      worker.postMessage({ code, query });
    });
    signal.onabort = null;
    idle.push(worker);
  };
}

const source = given.source === "simulator" ? simulator()
  : async (query, take, signal) => readLines(given.packed ? unpacked() : await fromServer("run?" + query, { signal }), take);
