//! Solves challenge 1: it returns each request's payload.

use glomers::{not_implemented, Node, Server};

fn main() {
    let node = Node::init();
    let mut server = Server::new(&node);

    // The request has "echo", any JSON value. Reply with echo_ok and the same "echo".
    //
    // To decode a request, and to reply to it:
    //
    //     let name: String = request.field("name"); // or serde_json::Value, for any JSON
    //     let text = format!("Hello, {name}");
    //     node.reply(request, serde_json::json!({"type": "greet_ok", "text": text}));
    server.on("echo", |request| {
        // TODO
        node.reply(request, not_implemented(request));
        Ok(())
    });

    server.run();
}
