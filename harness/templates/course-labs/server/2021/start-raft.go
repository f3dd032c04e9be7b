package main

import (
	"6.5840/raft"
)

type applied = raft.ApplyMsg

func startRaft(entries chan applied) (consensus, []byte) {
	saved := raft.OpenPersister(data + "/raft")
	snapshot := saved.ReadSnapshot()
	return raft.Make(endsTo("raft"), me, saved, entries), snapshot
}
