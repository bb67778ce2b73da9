//! An echo node on tokio. Its timer would delay every reply if tokio could not be woken early.

use serde_json::{json, Value};
use std::{env, time::Duration};
use tokio::io::{self, AsyncBufReadExt, BufReader};

#[tokio::main(flavor = "current_thread")]
async fn main() {
    tokio::spawn(tokio::time::sleep(Duration::from_secs(3600)));
    let mut lines = BufReader::new(io::stdin()).lines();
    while let Some(line) = lines.next_line().await.unwrap() {
        tokio::spawn(async move {
            assert!(env::args().nth(1).as_deref() != Some("task-panic"));
            let request: Value = serde_json::from_str(&line).unwrap();
            let body = &request["body"];
            let id = &body["msg_id"];
            let reply = match body.get("echo") {
                Some(echo) => json!({"type": "echo_ok", "in_reply_to": id, "echo": echo}),
                None => json!({"type": "init_ok", "in_reply_to": id}),
            };
            let message = json!({"src": request["dest"], "dest": request["src"], "body": reply});
            println!("{message}");
        });
    }
}
