package main

import (
	"encoding/json"
	"io"
	"os"
	"sync"
	"time"
)

const (
	rpcTimeout = time.Second

	// The error codes of Maelstrom's protocol
	codeTimeout         = 0.0
	codeNotSupported    = 10.0
	codeKeyDoesNotExist = 20.0
)

// Body is the body of a message. As in all decoded JSON, its numbers have the type float64.
type Body map[string]any

// Message is one line of stdin or stdout.
type Message struct {
	Src  string `json:"src"`
	Dest string `json:"dest"`
	Body Body   `json:"body"`
}

// Node runs the message loop. It handles each request in a goroutine of its own.
type Node struct {
	// ID and Peers are set when init arrives.
	ID    string
	Peers []string

	// Handlers maps a type of request to the function that computes its reply.
	Handlers map[string]func(request Body) Body

	// mutex guards stdout and the fields below.
	mutex     sync.Mutex
	lastMsgID float64
	pending   map[float64]chan Body
}

// NewNode returns a node that handles only init.
func NewNode() *Node {
	return &Node{
		Handlers: map[string]func(Body) Body{"init": acknowledge},
		pending:  map[float64]chan Body{},
	}
}

func acknowledge(Body) Body {
	return Body{}
}

// Run dispatches the messages on stdin until stdin closes.
func (n *Node) Run() {
	decoder := json.NewDecoder(os.Stdin)
	for {
		var message Message
		err := decoder.Decode(&message)
		if err == io.EOF {
			return
		}
		check(err)
		if message.Body["type"] == "init" {
			n.learnCluster(message.Body)
		}
		if msgID, isReply := message.Body["in_reply_to"].(float64); isReply {
			n.complete(msgID, message.Body)
		} else if n.ID != "" {
			go n.handle(message)
		}
	}
}

func (n *Node) learnCluster(init Body) {
	n.ID = init["node_id"].(string)
	for _, id := range init["node_ids"].([]any) {
		if id != n.ID {
			n.Peers = append(n.Peers, id.(string))
		}
	}
}

func (n *Node) handle(request Message) {
	requestType := request.Body["type"].(string)
	reply := Body{"type": "error", "code": codeNotSupported}
	if handler := n.Handlers[requestType]; handler != nil {
		reply = handler(request.Body)
		reply["type"] = requestType + "_ok"
	}
	if msgID, wantsReply := request.Body["msg_id"]; wantsReply {
		reply["in_reply_to"] = msgID
		n.Send(request.Src, reply)
	}
}

// Send sends a message without waiting for a reply.
func (n *Node) Send(dest string, body Body) {
	n.mutex.Lock()
	defer n.mutex.Unlock()
	check(json.NewEncoder(os.Stdout).Encode(Message{n.ID, dest, body}))
}

// Call sends a request and waits for the reply. After a timeout, it returns an error's body.
func (n *Node) Call(dest string, request Body) Body {
	reply := make(chan Body, 1)
	n.mutex.Lock()
	n.lastMsgID++
	request["msg_id"] = n.lastMsgID
	n.pending[n.lastMsgID] = reply
	n.mutex.Unlock()

	n.Send(dest, request)
	select {
	case body := <-reply:
		return body
	case <-time.After(rpcTimeout):
		return Body{"type": "error", "code": codeTimeout}
	}
}

// complete passes a reply to the call that waits for it, and ignores a duplicate.
func (n *Node) complete(msgID float64, reply Body) {
	n.mutex.Lock()
	defer n.mutex.Unlock()
	if caller := n.pending[msgID]; caller != nil {
		delete(n.pending, msgID)
		caller <- reply
	}
}
