package main

import "encoding/json"

// apply returns the new value of the operation's key, and the operation's result.
func apply(now string, c call) (next string, result interface{}) {
	switch c.F {
	case "read":
		return now, numbers(now)
	case "write":
		return string(c.Value), nil
	case "delete":
		return "", nil
	case "add":
		return now + " " + string(c.Value), nil
	case "cas":
		var pair [2]json.RawMessage
		if json.Unmarshal(c.Value, &pair) != nil || now != string(pair[0]) {
			return now, false
		}
		return string(pair[1]), true
	}
	panic("no call " + c.F)
}
