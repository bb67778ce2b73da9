//! Solves challenge 3: it spreads each value to all nodes.

use glomers::{not_implemented, Node, Server};

fn main() {
    let node = Node::init();
    // Each handler runs in its own thread, so keep shared state in a Mutex, declared before the
    // server. node.send and node.rpc reach other nodes, and server.every runs a periodic task.
    // Drop the Mutex's guard before node.rpc, or two nodes can wait for each other until the
    // timeout.
    let mut server = Server::new(&node);

    // The request has "topology", a map from each node to a list of suggested neighbors. Reply with
    // topology_ok.
    server.on("topology", |request| {
        // TODO
        node.reply(request, not_implemented(request));
        Ok(())
    });

    // The request has "message", an integer that every node must eventually list. Reply with
    // broadcast_ok.
    server.on("broadcast", |request| {
        // TODO
        node.reply(request, not_implemented(request));
        Ok(())
    });

    // The request has no fields. Reply with read_ok and "messages", the list of all integers that
    // this node holds, in any order.
    server.on("read", |request| {
        // TODO
        node.reply(request, not_implemented(request));
        Ok(())
    });

    server.run();
}
