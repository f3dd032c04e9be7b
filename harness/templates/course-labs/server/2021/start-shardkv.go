package main

import (
	"strconv"

	"6.5840/labrpc"
	"6.5840/raft"
	"6.5840/shardctrler"
	"6.5840/shardkv"
)

func nameOf(group int, server int) string {
	return "server-" + strconv.Itoa(group) + "-" + strconv.Itoa(server)
}

func endNamed(name string) *labrpc.ClientEnd {
	for group := range names {
		for server, other := range names[group] {
			if other == name {
				return ends[group][server]
			}
		}
	}
	panic("no server " + name)
}

func startMember(group int) []interface{} {
	saved := raft.OpenPersister(data + "/" + strconv.Itoa(group))
	if group == 0 {
		server := shardctrler.StartServer(ends[0], me, saved)
		return []interface{}{server, server.Raft()}
	}
	server := shardkv.StartServer(ends[group], me, saved, snapshotAt, group, ends[0], endNamed)
	return []interface{}{server, shardkv.RaftOf(server)}
}

func openClerk() clerk {
	answer := clerkOf(shardkv.MakeClerk(ends[0], endNamed))
	return func(c call) (interface{}, error) {
		// The first letter chooses the shard, and all keys would otherwise start with the same one.
		c.Key = c.Key[len(c.Key)-1:] + c.Key
		return answer(c)
	}
}

func begin() {
	for group := 1; group < groups; group++ {
		join(group)
	}
}

func join(group int) { shardctrler.MakeClerk(ends[0]).Join(map[int][]string{group: names[group]}) }

func leave(group int) { shardctrler.MakeClerk(ends[0]).Leave([]int{group}) }
