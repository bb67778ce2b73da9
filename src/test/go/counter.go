package main

// atomicCounter keeps the counter in lin-kv, and adds to it with compare-and-set.
func atomicCounter(n *Node) {
	counter(n, func(from, to float64) Body {
		return Body{"type": "cas", "key": "sum", "from": from, "to": to, "create_if_not_exists": true}
	})
}

// lossyCounter overwrites the counter, so it loses an add in the runs in which two adds overlap.
func lossyCounter(n *Node) {
	counter(n, func(_, to float64) Body {
		return Body{"type": "write", "key": "sum", "value": to}
	})
}

// counter repeats a read and an update until lin-kv accepts the update.
func counter(n *Node, update func(from, to float64) Body) {
	n.Handlers["add"] = func(request Body) Body {
		for {
			sum := readSum(n)
			if n.Call("lin-kv", update(sum, sum+request["delta"].(float64)))["type"] != "error" {
				return Body{}
			}
		}
	}
	n.Handlers["read"] = func(Body) Body {
		return Body{"value": readSum(n)}
	}
}

func readSum(n *Node) float64 {
	for {
		reply := n.Call("lin-kv", Body{"type": "read", "key": "sum"})
		if reply["type"] == "read_ok" {
			return reply["value"].(float64)
		}
		if reply["code"] == codeKeyDoesNotExist {
			return 0
		}
	}
}
