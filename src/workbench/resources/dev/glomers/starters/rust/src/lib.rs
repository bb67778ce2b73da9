//! Maelstrom's protocol: one JSON message on each line of stdin and stdout. Log with `eprintln!`,
//! because stdout is only for messages.

use serde::{de::DeserializeOwned, Deserialize, Serialize};
use serde_json::{json, Value};
use std::collections::HashMap;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{mpsc, Mutex};
use std::time::Duration;
use std::{env, io, panic, process, thread};

pub type Result<T> = std::result::Result<T, Error>;

/// An error reply. An RPC returns the error that it received, and a handler returns one to send it.
#[derive(Debug, Deserialize)]
pub struct Error {
    pub code: u32,
    #[serde(default)]
    pub text: String,
}

impl Error {
    pub const TIMEOUT: u32 = 0;
    pub const NOT_SUPPORTED: u32 = 10;
    pub const TEMPORARILY_UNAVAILABLE: u32 = 11;
    pub const CRASH: u32 = 13;
    pub const KEY_DOES_NOT_EXIST: u32 = 20;
    pub const PRECONDITION_FAILED: u32 = 22;
    pub const TXN_CONFLICT: u32 = 30;

    pub fn new(code: u32, text: impl Into<String>) -> Self {
        let text = text.into();
        Self { code, text }
    }
}

#[derive(Debug, Deserialize)]
pub struct Message {
    pub src: String,
    pub body: Value,
}

impl Message {
    /// Decodes a field of the body. Panics if the field does not hold a `T`.
    #[track_caller]
    pub fn field<T: DeserializeOwned>(&self, name: &str) -> T {
        match T::deserialize(&self.body[name]) {
            Ok(value) => value,
            Err(error) => panic!("cannot decode {name:?} of {}: {error}", self.body),
        }
    }
}

/// This node's identity, and its means to send messages. Any thread may use it.
#[derive(Default)]
pub struct Node {
    pub id: String,
    /// All nodes, including this one, in the same order at every node.
    pub node_ids: Vec<String>,
    last_msg_id: AtomicU64,
    /// The RPCs that await a reply, by their `msg_id`.
    pending: Mutex<HashMap<u64, mpsc::Sender<Message>>>,
    /// The messages that faster nodes sent before this node received `init`.
    early: Mutex<Vec<Message>>,
}

impl Node {
    /// Waits for the `init` request, and answers it. From now on, a panic in any thread prints its
    /// stack and ends the node, so that a bug cannot pass for a slow handler.
    pub fn init() -> Self {
        if env::var_os("RUST_BACKTRACE").is_none() {
            env::set_var("RUST_BACKTRACE", "1");
        }
        let print_panic = panic::take_hook();
        panic::set_hook(Box::new(move |info| {
            print_panic(info);
            process::exit(101);
        }));
        let mut node = Self::default();
        for message in read_messages() {
            if message.body["type"] == "init" {
                node.id = message.field("node_id");
                node.node_ids = message.field("node_ids");
                node.reply(&message, json!({"type": "init_ok"}));
                return node;
            }
            node.early.lock().unwrap().push(message);
        }
        process::exit(0)
    }

    /// Sends a message that needs no reply. The network may lose it.
    pub fn send(&self, dest: &str, body: Value) {
        let line = json!({"src": self.id, "dest": dest, "body": body}).to_string();
        println!("{line}");
    }

    /// Replies to a request. A message from `send` has no `msg_id`, and gets no reply.
    pub fn reply(&self, request: &Message, mut body: Value) {
        if let Some(msg_id) = request.body.get("msg_id") {
            body["in_reply_to"] = msg_id.clone();
            self.send(&request.src, body);
        }
    }

    /// Sends a request and blocks until its reply arrives, so call it from a handler or a periodic
    /// task. After `Error::TIMEOUT`, the request may or may not have taken effect.
    pub fn rpc(&self, dest: &str, mut body: Value, timeout: Duration) -> Result<Message> {
        let msg_id = self.last_msg_id.fetch_add(1, Ordering::Relaxed) + 1;
        let (sender, receiver) = mpsc::channel();
        self.pending.lock().unwrap().insert(msg_id, sender);
        body["msg_id"] = msg_id.into();
        self.send(dest, body);
        let reply = receiver.recv_timeout(timeout);
        self.pending.lock().unwrap().remove(&msg_id);
        let reply = reply.map_err(|_| Error::new(Error::TIMEOUT, format!("{dest} timed out")))?;
        if reply.body["type"] == "error" {
            return Err(Error::deserialize(&reply.body).expect("an error reply has a code"));
        }
        Ok(reply)
    }
}

/// Returns the body of an error reply that stands in for a solution.
pub fn not_implemented(request: &Message) -> Value {
    let text = request.field::<String>("type") + " is not implemented yet";
    json!({"type": "error", "code": Error::NOT_SUPPORTED, "text": text})
}

fn read_messages() -> impl Iterator<Item = Message> {
    let lines = io::stdin().lines().map(|line| line.expect("stdin is text"));
    lines.map(|line| serde_json::from_str(&line).expect("each line is a message"))
}

type Handler<'a> = Box<dyn Fn(&Message) -> Result<()> + Sync + 'a>;
type Task<'a> = Box<dyn FnMut() + Send + 'a>;

/// Runs each request's handler in its own thread. Handlers and periodic tasks may borrow the local
/// variables of `main`, so shared state needs a `Mutex`, but no `Arc`.
pub struct Server<'a> {
    node: &'a Node,
    handlers: HashMap<&'a str, Handler<'a>>,
    tasks: Vec<(Duration, Task<'a>)>,
}

impl<'a> Server<'a> {
    pub fn new(node: &'a Node) -> Self {
        Self {
            node,
            handlers: HashMap::new(),
            tasks: Vec::new(),
        }
    }

    /// Registers the handler for the messages of one type.
    pub fn on(&mut self, kind: &'a str, handler: impl Fn(&Message) -> Result<()> + Sync + 'a) {
        self.handlers.insert(kind, Box::new(handler));
    }

    /// Registers a task that runs repeatedly, with a pause of `interval` before each run.
    pub fn every(&mut self, interval: Duration, task: impl FnMut() + Send + 'a) {
        self.tasks.push((interval, Box::new(task)));
    }

    /// Handles messages until stdin ends, gives the last handlers a second, and then exits.
    pub fn run(mut self) -> ! {
        let (node, handlers) = (self.node, &self.handlers);
        let early = std::mem::take(&mut *node.early.lock().unwrap());
        // Each running handler holds a sender, so the receiver learns when the last has ended.
        let (running, all_ended) = mpsc::channel::<()>();
        thread::scope(|scope| {
            for (interval, task) in &mut self.tasks {
                scope.spawn(move || loop {
                    thread::sleep(*interval);
                    task();
                });
            }
            for message in early.into_iter().chain(read_messages()) {
                let Some(msg_id) = message.body["in_reply_to"].as_u64() else {
                    let running = running.clone();
                    scope.spawn(move || {
                        handle(node, handlers, &message);
                        drop(running);
                    });
                    continue;
                };
                // A reply that arrives after its RPC's timeout is dropped.
                if let Some(rpc) = node.pending.lock().unwrap().remove(&msg_id) {
                    rpc.send(message).ok();
                }
            }
            drop(running);
            all_ended.recv_timeout(Duration::from_secs(1)).ok();
            process::exit(0)
        })
    }
}

fn handle(node: &Node, handlers: &HashMap<&str, Handler>, request: &Message) {
    let kind: String = request.field("type");
    let result = match handlers.get(kind.as_str()) {
        Some(handler) => handler(request),
        None => Err(Error::new(
            Error::NOT_SUPPORTED,
            format!("no handler for {kind}"),
        )),
    };
    if let Err(Error { code, text }) = result {
        eprintln!("{kind} from {} failed: {text}", request.src);
        let body = json!({"type": "error", "code": code, "text": text});
        node.reply(request, body);
    }
}

/// A client of one of Maelstrom's key-value stores.
pub struct Store<'a> {
    node: &'a Node,
    name: &'a str,
    pub timeout: Duration,
}

impl<'a> Store<'a> {
    /// Creates a client of `"seq-kv"` or `"lin-kv"`, whose requests time out after a second.
    pub fn new(node: &'a Node, name: &'a str) -> Self {
        let timeout = Duration::from_secs(1);
        Self {
            node,
            name,
            timeout,
        }
    }

    /// Returns the value of a key, or `None` if the key does not exist.
    pub fn read<T: DeserializeOwned>(&self, key: &str) -> Result<Option<T>> {
        match self.call(json!({"type": "read", "key": key})) {
            Ok(reply) => Ok(Some(reply.field("value"))),
            Err(error) if error.code == Error::KEY_DOES_NOT_EXIST => Ok(None),
            Err(error) => Err(error),
        }
    }

    pub fn write<T: Serialize>(&self, key: &str, value: T) -> Result<()> {
        self.call(json!({"type": "write", "key": key, "value": value}))?;
        Ok(())
    }

    /// Sets a key to `to` if its value is `from`, or if the key does not exist. Returns whether the
    /// store did so.
    pub fn cas<T: Serialize>(&self, key: &str, from: T, to: T) -> Result<bool> {
        let body = json!({
            "type": "cas", "key": key, "from": from, "to": to, "create_if_not_exists": true
        });
        match self.call(body) {
            Ok(_) => Ok(true),
            Err(error) if error.code == Error::PRECONDITION_FAILED => Ok(false),
            Err(error) => Err(error),
        }
    }

    fn call(&self, body: Value) -> Result<Message> {
        self.node.rpc(self.name, body, self.timeout)
    }
}
