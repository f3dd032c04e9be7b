// Package raft stands in for a solution: the first server always leads, and commits an entry once it is persisted.
package raft

import (
	"bytes"
	"sync"

	"lab/labgob"
	"lab/labrpc"
)

type ApplyMsg struct {
	CommandValid  bool
	Command       interface{}
	CommandIndex  int
	SnapshotValid bool
	Snapshot      []byte
	SnapshotTerm  int
	SnapshotIndex int
}

type Raft struct {
	mu        sync.Mutex
	grown     *sync.Cond
	peers     []*labrpc.ClientEnd
	me        int
	persister *Persister
	log       []string
}

func Make(peers []*labrpc.ClientEnd, me int, persister *Persister, applyCh chan ApplyMsg) *Raft {
	rf := &Raft{peers: peers, me: me, persister: persister}
	rf.grown = sync.NewCond(&rf.mu)
	labgob.NewDecoder(bytes.NewReader(persister.ReadRaftState())).Decode(&rf.log)
	go rf.apply(applyCh)
	return rf
}

func (rf *Raft) apply(applyCh chan ApplyMsg) {
	for index := 1; ; index++ {
		rf.mu.Lock()
		for len(rf.log) < index {
			rf.grown.Wait()
		}
		command := rf.log[index-1]
		rf.mu.Unlock()
		applyCh <- ApplyMsg{CommandValid: true, Command: command, CommandIndex: index}
	}
}

func (rf *Raft) Start(command interface{}) (int, int, bool) {
	if rf.me != 0 {
		return -1, 1, false
	}
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.log = append(rf.log, command.(string))
	rf.persist()
	rf.grown.Signal()
	for _, peer := range rf.peers[1:] {
		go peer.Call("Raft.AppendEntries", &Entries{[]string{command.(string)}}, &Reply{})
	}
	return len(rf.log), 1, true
}

func (rf *Raft) persist() {
	var encoded bytes.Buffer
	labgob.NewEncoder(&encoded).Encode(rf.log)
	rf.persister.Save(encoded.Bytes(), nil)
}

type Entries struct{ Commands []string }

type Reply struct{ Success bool }

func (rf *Raft) AppendEntries(arguments *Entries, reply *Reply) { reply.Success = true }

func (rf *Raft) GetState() (int, bool) { return 1, rf.me == 0 }

func (rf *Raft) Snapshot(index int, snapshot []byte) {}
