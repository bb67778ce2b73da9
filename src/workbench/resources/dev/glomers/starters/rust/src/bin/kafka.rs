//! Solves challenge 5: it keeps an append-only log for each key.

use glomers::{not_implemented, Node, Server};

fn main() {
    let node = Node::init();
    // From part 5b on, the nodes may share state in glomers::Store::new(&node, "lin-kv").
    let mut server = Server::new(&node);

    // The request has "key", a string, and "msg", an integer to append to that key's log. Reply
    // with send_ok and "offset", the message's position in the log.
    server.on("send", |request| {
        // TODO
        node.reply(request, not_implemented(request));
        Ok(())
    });

    // The request has "offsets", such as {"k1": 2}. Reply with poll_ok and "msgs", each log from
    // that offset on, as pairs of offset and message: {"k1": [[2, 40], [3, 17]]}.
    server.on("poll", |request| {
        // TODO
        node.reply(request, not_implemented(request));
        Ok(())
    });

    // The request has "offsets", such as {"k1": 3}. Reply with commit_offsets_ok.
    server.on("commit_offsets", |request| {
        // TODO
        node.reply(request, not_implemented(request));
        Ok(())
    });

    // The request has "keys", such as ["k1"]. Reply with list_committed_offsets_ok and "offsets",
    // such as {"k1": 3}, which omits the keys without a commit.
    server.on("list_committed_offsets", |request| {
        // TODO
        node.reply(request, not_implemented(request));
        Ok(())
    });

    server.run();
}
