#!/usr/bin/env python3
"""Solves challenge 1: it returns each request's payload."""

import asyncio

from node import Code, Message, Node, RpcError


async def main() -> None:
    node = await Node.init()

    # The request has "echo", any JSON value. Reply with echo_ok and the same "echo".
    #
    # To decode a request, and to reply to it:
    #
    #     name = request.body["name"]
    #     node.reply(request, {"type": "greet_ok", "text": f"Hello, {name}"})
    @node.on("echo")
    async def echo(request: Message) -> None:
        # TODO
        raise RpcError(Code.NOT_SUPPORTED, "echo is not implemented yet")

    await node.run()


if __name__ == "__main__":
    asyncio.run(main())
