package main

// A server of your sharded store, which has a member of each group, or a client.

import (
	"strconv"

	"6.5840/labrpc"
)

// The size of Raft's state, in bytes, at which the store takes a snapshot; -1 for never.
const snapshotAt = 1000

// Group 0 has the configuration, the others have the shards.
const groups = 4

// Leaves and joins again, so that its shards move.
const moving = 2

// Indexed by group, then by server.
var names [groups][]string
var ends [groups][]*labrpc.ClientEnd

func main() {
	for group := range ends {
		ends[group] = endsTo(strconv.Itoa(group))
		for server := range ends[group] {
			names[group] = append(names[group], nameOf(group, server))
		}
	}
	if isClerk {
		answerCalls(openClerk())
		return
	}
	var all []interface{}
	for group := range ends {
		objects := startMember(group)
		serve(strconv.Itoa(group), objects...)
		all = append(all, objects...)
	}
	go listen()
	// One at a time. Each waits for majorities, which a fault may prevent.
	changes := make(chan func(group int), 100)
	go func() {
		for change := range changes {
			change(moving)
		}
	}()
	serveClients(all, func(c call) (interface{}, error) {
		switch c.F {
		case "begin":
			begin()
		case "join":
			changes <- join
		case "leave":
			changes <- leave
		}
		return nil, nil
	})
}
