//! A node for unique IDs that has one habit of ordinary programs, such as a log in a file. The
//! table habits.txt explains the arguments, and lists the habits:
//!
//!     habits correct|buggy start|init|request exit|ignore|refuse action [operand]

mod actions;

use actions::Node;
use std::{env, io, process};

/// Returns the text of a field whose value has no comma.
fn field<'a>(line: &'a str, name: &str) -> &'a str {
    let value = line.split(&format!("\"{name}\":")).nth(1).unwrap_or("");
    value.split([',', '}']).next().unwrap_or("")
}

/// Replaces a variable at the start of a path with its value.
fn expand(operand: &str) -> String {
    match operand
        .strip_prefix('$')
        .and_then(|path| path.split_once('/'))
    {
        Some((name, rest)) => format!("{}/{rest}", env::var(name).unwrap()),
        None => operand.to_string(),
    }
}

/// Performs the habit if its time has come, and returns whether the node can go on serving.
fn practice(node: &mut Node, now: &str) -> bool {
    let args: Vec<String> = env::args().collect();
    let (time, reaction, action) = (&args[2], &args[3], &args[4]);
    if now != time {
        return true;
    }
    let result = node.perform(action, &expand(args.get(5).map_or("", String::as_str)));
    if let (Err(error), "exit") = (&result, reaction.as_str()) {
        eprintln!("{error}");
        process::exit(1);
    }
    result.is_ok() || reaction == "ignore"
}

fn main() {
    let mut node = Node::default();
    let mut is_serving = practice(&mut node, "start");
    let is_correct = env::args().nth(1).unwrap() == "correct";
    let mut count = 0;
    for request in io::stdin().lines().map(Result::unwrap) {
        let (src, dest) = (field(&request, "dest"), field(&request, "src"));
        let fields = if field(&request, "type") == "\"init\"" {
            is_serving &= practice(&mut node, "init");
            "\"type\":\"init_ok\"".to_string()
        } else if practice(&mut node, "request") && is_serving {
            count += u64::from(is_correct);
            let prefix = node.id_prefix.as_deref().unwrap_or(src.trim_matches('"'));
            format!("\"type\":\"generate_ok\",\"id\":\"{prefix}-{count}\"")
        } else {
            "\"type\":\"error\",\"code\":13".to_string()
        };
        node.log(&fields);
        let body = format!("{fields},\"in_reply_to\":{}", field(&request, "msg_id"));
        println!("{{\"src\":{src},\"dest\":{dest},\"body\":{{{body}}}}}");
    }
}
