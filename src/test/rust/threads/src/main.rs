//! A node for unique IDs with a thread for each request. Its argument selects a planted bug.
//! CargoProjectTest finds the lines that it expects by the comments at their ends.

use std::sync::{Arc, Mutex};
use std::{env, hint, io, mem, process, thread, time};

/// Returns the text of a field whose value has no comma.
fn field<'a>(line: &'a str, name: &str) -> &'a str {
    let value = line.split(&format!("\"{name}\":")).nth(1).unwrap_or("");
    value.split([',', '}']).next().unwrap_or("")
}

fn reply(request: &str, fields: &str) {
    let (src, dest) = (field(request, "dest"), field(request, "src"));
    let body = format!("{fields},\"in_reply_to\":{}", field(request, "msg_id"));
    println!("{{\"src\":{src},\"dest\":{dest},\"body\":{{{body}}}}}"); // sends
}

fn next_id(counter: &Mutex<u64>, bug: &str) -> u64 {
    let mut guard = counter.lock().unwrap(); // waits
    let id = *guard;
    match bug {
        "race" => {
            drop(guard);
            *counter.lock().unwrap() = id + 1; // locks again
        }
        "deadlock" => mem::forget(guard),
        "thread-panic" => panic!("planted"),
        "leak" => mem::forget(hint::black_box(Vec::<u8>::with_capacity(1 << 30))),
        _ => *guard += 1,
    }
    id
}

fn recurse(frame: [u64; 1000]) -> u64 {
    match hint::black_box(&frame)[0] {
        0 => recurse(hint::black_box(frame)) + hint::black_box(&frame)[1],
        other => other,
    }
}

#[inline(never)]
fn spin() {
    loop {
        hint::black_box(time::Instant::now());
    }
}

fn main() {
    let bug = env::args().nth(1).unwrap_or_default();
    let _stdout = (bug == "stdout-lock").then(|| io::stdout().lock());
    let counter = Arc::new(Mutex::new(0));
    for line in io::stdin().lines().map(Result::unwrap) {
        if field(&line, "type") == "\"init\"" {
            reply(&line, "\"type\":\"init_ok\"");
            continue;
        }
        assert!(bug != "main-panic"); // panics
        if bug == "recursion" {
            recurse([0; 1000]);
        } else if bug == "spin" {
            spin();
        }
        let (counter, bug) = (counter.clone(), bug.clone());
        thread::spawn(move || {
            let id = format!("{}-{}", process::id(), next_id(&counter, &bug));
            reply(&line, &format!("\"type\":\"generate_ok\",\"id\":\"{id}\""));
        });
    }
}
