//! Solves challenge 4: it keeps a counter that all nodes share.

use glomers::{not_implemented, Node, Server};

fn main() {
    let node = Node::init();
    // glomers::Store::new(&node, "seq-kv") returns a client of the store, with read, write and cas.
    // Declare it before the server.
    let mut server = Server::new(&node);

    // The request has "delta", an integer that is not negative. Reply with add_ok.
    server.on("add", |request| {
        // TODO
        node.reply(request, not_implemented(request));
        Ok(())
    });

    // The request has no fields. Reply with read_ok and "value", the sum of the deltas that all
    // nodes have received.
    server.on("read", |request| {
        // TODO
        node.reply(request, not_implemented(request));
        Ok(())
    });

    server.run();
}
