package main

// A key-value store on top of your Raft.

import (
	"encoding/json"
	"errors"
	"log"
	"math/rand"
	"sync"
	"time"
)

// The Raft methods that the store uses.
type consensus interface {
	Start(command interface{}) (int, int, bool)
	GetState() (int, bool)
	Snapshot(index int, snapshot []byte)
}

const entriesPerSnapshot = 50

// Commands are encoded as JSON.
type command struct {
	ID int64
	call
}

type store struct {
	raft    consensus
	mu      sync.Mutex
	waiting map[int64]chan interface{} // for results, by command
	state   state
}

type state struct {
	Applied int // index of the last entry
	Values  map[string]string
}

func main() {
	rand.Seed(time.Now().UnixNano() + int64(me))
	s := &store{waiting: map[int64]chan interface{}{}, state: state{Values: map[string]string{}}}
	entries := make(chan applied)
	raft, snapshot := startRaft(entries)
	s.raft = raft
	s.restore(snapshot)
	go s.apply(entries)
	serve("raft", raft)
	go listen()
	serveClients([]interface{}{raft}, s.answer)
}

func (s *store) answer(c call) (interface{}, error) {
	id, result := rand.Int63(), make(chan interface{}, 1)
	text, _ := json.Marshal(command{id, c})
	s.mu.Lock()
	s.waiting[id] = result
	s.mu.Unlock()
	defer func() {
		s.mu.Lock()
		delete(s.waiting, id)
		s.mu.Unlock()
	}()
	if _, _, leads := s.raft.Start(string(text)); !leads {
		return nil, errRefused
	}
	select {
	case value := <-result:
		return value, nil
	case <-time.After(10 * time.Second):
		return nil, errors.New("not committed within 10 s")
	}
}

// apply applies what Raft has committed. It ignores entries and snapshots that the state already covers.
func (s *store) apply(entries chan applied) {
	for entry := range entries {
		if entry.SnapshotValid {
			if mayInstall(s.raft, entry) && entry.SnapshotIndex > s.state.Applied {
				s.restore(entry.Snapshot)
			}
		} else if entry.CommandValid && entry.CommandIndex > s.state.Applied {
			s.applyCommand(entry.CommandIndex, entry.Command)
			if entry.CommandIndex%entriesPerSnapshot == 0 {
				snapshot, _ := json.Marshal(s.state)
				s.raft.Snapshot(entry.CommandIndex, snapshot)
			}
		}
	}
}

func (s *store) applyCommand(index int, text interface{}) {
	if index != s.state.Applied+1 {
		log.Fatalf("Raft applied the entry %d after the entry %d, and none between them", index, s.state.Applied)
	}
	s.state.Applied = index
	var c command
	if err := json.Unmarshal([]byte(text.(string)), &c); err != nil {
		log.Fatalf("Raft applied %v, which is no command: %v", text, err)
	}
	next, result := apply(s.state.Values[c.Key], c.call)
	s.state.Values[c.Key] = next
	s.mu.Lock()
	if waiting := s.waiting[c.ID]; waiting != nil {
		waiting <- result
		delete(s.waiting, c.ID)
	}
	s.mu.Unlock()
}

func (s *store) restore(snapshot []byte) {
	if len(snapshot) == 0 {
		return
	}
	restored := state{}
	if err := json.Unmarshal(snapshot, &restored); err != nil {
		log.Fatalf("Raft returned a snapshot that is none: %v", err)
	}
	s.state = restored
}

// mayInstall asks Raft whether to install a snapshot, as the 2021 and 2022 labs require.
func mayInstall(raft consensus, entry applied) bool {
	asked, ok := raft.(interface {
		CondInstallSnapshot(term int, index int, snapshot []byte) bool
	})
	return !ok || asked.CondInstallSnapshot(entry.SnapshotTerm, entry.SnapshotIndex, entry.Snapshot)
}
