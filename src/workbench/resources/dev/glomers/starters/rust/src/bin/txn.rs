//! Solves challenge 6: it runs transactions on registers, even during a partition.

use glomers::{not_implemented, Node, Server};

fn main() {
    let node = Node::init();
    // A handler keeps its thread until it returns, so handlers that wait for the end of a partition
    // pile up threads. Long waits belong in a task of server.every, which has only one thread.
    let mut server = Server::new(&node);

    // The request has "txn", a list of reads and writes such as [["r", 1, null], ["w", 2, 9]].
    // Reply with txn_ok and "txn", the same list with the result of each read filled in. A key that
    // was never written reads as null.
    server.on("txn", |request| {
        // TODO
        node.reply(request, not_implemented(request));
        Ok(())
    });

    server.run();
}
