//! Solves challenge 2: it generates IDs that are unique in the whole cluster.

use glomers::{not_implemented, Node, Server};

fn main() {
    let node = Node::init();
    // node.id is the name of this node, and node.node_ids lists all nodes.
    let mut server = Server::new(&node);

    // The request has no fields. Reply with generate_ok and "id", a string that no other reply of
    // any node has.
    server.on("generate", |request| {
        // TODO
        node.reply(request, not_implemented(request));
        Ok(())
    });

    server.run();
}
