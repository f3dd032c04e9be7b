package main

import (
	"6.5840/kvraft"
	"6.5840/labrpc"
	"6.5840/raft"
)

func start(ends []*labrpc.ClientEnd, path string) []interface{} {
	server := kvraft.StartKVServer(ends, me, raft.OpenPersister(path), snapshotAt)
	return []interface{}{server, kvraft.RaftOf(server)}
}

func openClerk(ends []*labrpc.ClientEnd) clerk { return clerkOf(kvraft.MakeClerk(ends)) }
