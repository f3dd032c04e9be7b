package main

import (
	raft "6.5840/raft1"
	"6.5840/raftapi"
	tester "6.5840/tester1"
)

type applied = raftapi.ApplyMsg

func startRaft(entries chan applied) (consensus, []byte) {
	saved := tester.OpenPersister(data + "/raft")
	snapshot := saved.ReadSnapshot()
	return raft.Make(endsTo("raft"), me, saved, entries), snapshot
}
