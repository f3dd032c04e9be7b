// Records the structs of etcd/raft and hashicorp/raft in several encodings: go run record.go | gzip -n > recorded.json.gz
package main

import (
	"bytes"
	"encoding/gob"
	"encoding/json"
	"os"

	"github.com/gogo/protobuf/jsonpb"
	hashicorp "github.com/hashicorp/raft"
	etcd "go.etcd.io/etcd/raft"
	"go.etcd.io/etcd/raft/raftpb"
)

type sent struct {
	From      uint64            `json:"from"`
	Encodings map[string][]byte `json:"encodings"`
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func encode(from uint64, value any) sent {
	var stream bytes.Buffer
	must(0, gob.NewEncoder(&stream).Encode(value))
	return sent{from, map[string][]byte{"json": must(json.Marshal(value)), "gob": stream.Bytes()}}
}

func encodeRaftpb(message raftpb.Message) sent {
	result := encode(message.From, message)
	result.Encodings["named"] = []byte(must((&jsonpb.Marshaler{}).MarshalToString(&message)))
	result.Encodings["numbered"] = []byte(must((&jsonpb.Marshaler{EnumsAsInts: true}).MarshalToString(&message)))
	result.Encodings["marshaled"] = must(message.Marshal())
	return result
}

// Node 1 is elected, sends node 2 a snapshot, and commits a command and both kinds of configuration entry.
func runEtcd() (all []sent) {
	var nodes [2]*etcd.RawNode
	var stores [2]*etcd.MemoryStorage
	for i, index := range []uint64{5, 1} {
		stores[i] = etcd.NewMemoryStorage()
		members := raftpb.ConfState{Voters: []uint64{1, 2}}
		stores[i].ApplySnapshot(raftpb.Snapshot{Metadata: raftpb.SnapshotMetadata{Index: index, Term: 1, ConfState: members}})
		stores[i].SetHardState(raftpb.HardState{Term: 1, Commit: index})
		nodes[i] = must(etcd.NewRawNode(&etcd.Config{
			ID: uint64(i + 1), ElectionTick: 10, HeartbeatTick: 1, Storage: stores[i], MaxInflightMsgs: 8, PreVote: true,
		}))
	}
	settle := func() {
		for nodes[0].HasReady() || nodes[1].HasReady() {
			for i, node := range nodes {
				ready := node.Ready()
				if !etcd.IsEmptySnap(ready.Snapshot) {
					stores[i].ApplySnapshot(ready.Snapshot)
				}
				stores[i].Append(ready.Entries)
				node.Advance(ready)
				for _, message := range ready.Messages {
					all = append(all, encodeRaftpb(message))
					nodes[1-i].Step(message)
				}
			}
		}
	}
	change := raftpb.ConfChange{Type: raftpb.ConfChangeAddLearnerNode, NodeID: 3}
	nodes[0].Campaign()
	settle()
	nodes[0].Tick()
	nodes[1].Propose([]byte{1, 2, 3})
	settle()
	nodes[0].ProposeConfChange(change)
	settle()
	nodes[0].ProposeConfChange(change.AsV2())
	settle()
	return all
}

func hashicorpStructs() []sent {
	header := hashicorp.RPCHeader{ProtocolVersion: 3}
	name := []byte("n1")
	var entries []*hashicorp.Log
	for i, kind := range []hashicorp.LogType{
		hashicorp.LogCommand, hashicorp.LogNoop, hashicorp.LogBarrier,
		hashicorp.LogAddPeerDeprecated, hashicorp.LogRemovePeerDeprecated, hashicorp.LogConfiguration,
	} {
		entries = append(entries, &hashicorp.Log{Index: uint64(6 + i), Term: 2, Type: kind, Data: []byte{1, 2, byte(i)}})
	}
	return []sent{
		encode(1, hashicorp.RequestVoteRequest{RPCHeader: header, Term: 2, Candidate: name, LastLogIndex: 5, LastLogTerm: 1}),
		encode(2, hashicorp.RequestVoteResponse{RPCHeader: header, Term: 2, Granted: true}),
		encode(1, hashicorp.InstallSnapshotRequest{RPCHeader: header, SnapshotVersion: 1, Term: 2, Leader: name, LastLogIndex: 5, LastLogTerm: 1}),
		encode(2, hashicorp.InstallSnapshotResponse{RPCHeader: header, Term: 2, Success: true}),
		encode(1, hashicorp.AppendEntriesRequest{RPCHeader: header, Term: 2, Leader: name, PrevLogEntry: 5, PrevLogTerm: 1, Entries: entries, LeaderCommitIndex: 5}),
		encode(2, hashicorp.AppendEntriesResponse{RPCHeader: header, Term: 2, LastLog: 5, Success: true}),
	}
}

func main() {
	json.NewEncoder(os.Stdout).Encode(map[string][]sent{"etcd": runEtcd(), "hashicorp": hashicorpStructs()})
}
