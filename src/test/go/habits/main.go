// Command habits is a node for unique IDs that has one habit of ordinary programs, such as a log
// in a file. The table habits.txt explains the arguments, and lists the habits:
//
//	habits correct|buggy start|init|request exit|ignore|refuse action [operand]
package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"log"
	"os"
)

// idPrefix makes the IDs of this node differ from those of other nodes, unless a habit spoils it.
var idPrefix = func(node string) string { return node }

type message struct {
	Src  string         `json:"src"`
	Dest string         `json:"dest"`
	Body map[string]any `json:"body"`
}

// practice performs the habit if its time has come, and returns whether the node can go on serving.
func practice(now string) bool {
	time, reaction, action := os.Args[2], os.Args[3], os.Args[4]
	if now != time {
		return true
	}
	operand := ""
	if len(os.Args) > 5 {
		operand = os.ExpandEnv(os.Args[5])
	}
	err := actions[action](operand)
	if err != nil && reaction == "exit" {
		log.Fatal(err)
	}
	return err == nil || reaction == "ignore"
}

func main() {
	isServing := practice("start")
	count := 0
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		var request message
		if err := json.Unmarshal(lines.Bytes(), &request); err != nil {
			log.Fatal(err)
		}
		reply := map[string]any{"in_reply_to": request.Body["msg_id"]}
		if request.Body["type"] == "init" {
			isServing = practice("init") && isServing
			reply["type"] = "init_ok"
		} else if practice("request") && isServing {
			if os.Args[1] == "correct" {
				count++
			}
			reply["type"], reply["id"] = "generate_ok", fmt.Sprint(idPrefix(request.Dest), "-", count)
		} else {
			reply["type"], reply["code"] = "error", 13
		}
		log.Print("replying with ", reply)
		if err := json.NewEncoder(os.Stdout).Encode(message{request.Dest, request.Src, reply}); err != nil {
			log.Fatal(err)
		}
	}
}
