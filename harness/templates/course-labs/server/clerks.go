package main

// The clients: with "clerk" as its first argument, the binary reads operations from stdin. As in the lab, clerks outlive the
// servers, and repeat a call whose reply was lost.

import (
	"encoding/json"
	"os"
	"strings"
)

// A clerk of yours that answers the calls of Faultline's clients.
type clerk func(call) (interface{}, error)

var isClerk = os.Args[1] == "clerk"

func answerCalls(answer clerk) {
	answers := json.NewEncoder(os.Stdout)
	for calls := json.NewDecoder(os.Stdin); ; {
		var c call
		if calls.Decode(&c) != nil {
			return
		}
		result, err := answer(c)
		if err != nil {
			answers.Encode(map[string]string{"type": "info", "error": err.Error()})
			continue
		}
		if list, ok := result.(json.RawMessage); ok && c.Object == "register" {
			// Nothing, or its only number.
			result = json.RawMessage("null")
			if number := strings.Trim(string(list), "[]"); number != "" {
				result = json.RawMessage(number)
			}
		}
		answers.Encode(map[string]interface{}{"type": "ok", "value": result})
	}
}
