package main

import (
	"encoding/json"
	"time"
)

const (
	tickInterval = 50 * time.Millisecond
	retryTicks   = 10
	callTicks    = 60
)

type outcome struct {
	value any
	err   error
}

// call is a client's request, which this node retries until it times out.
type call struct {
	Command
	done      chan outcome
	age       int
	sentAge   int
	sentTerm  uint64 // 0 until it is sent to a leader.
	readIndex uint64 // 0 until the leader has confirmed the read.
}

// change is a change of members that waits for its entry to be applied.
type change struct {
	index, term uint64
	done        chan outcome
}

// node runs the event loop, which owns the core, the storage and the state machine.
type node struct {
	raft      *raft
	storage   *storage
	machine   *machine
	transport transport
	events    chan func()
	session   string
	lastSeq   uint64
	calls     []*call // In the order of their sequence numbers.
	changes   []change

	wantsSnapshot bool
	queries       []func() // Run after the ready step, so that they see only durable state.
}

func (n *node) run() {
	ticker := time.NewTicker(tickInterval)
	now := make(chan struct{})
	close(now)
	for {
		var backlog chan struct{}
		if n.raft.hasReady() {
			backlog = now
		}
		select {
		case <-ticker.C:
			n.raft.tick()
			n.expireCalls()
		case event := <-n.events:
			event()
		case <-backlog:
		}
		// Everything that has queued up shares one write to the disk.
		for count := len(n.events); count > 0; count-- {
			(<-n.events)()
		}
		n.submitCalls()
		n.handleReady(n.raft.ready())
		for _, query := range n.queries {
			query()
		}
		n.queries = nil
	}
}

func (n *node) deliver(m Message) {
	if m.To == n.raft.id {
		n.events <- func() { n.raft.step(m) }
	}
}

func (n *node) handleReady(rd ready) {
	if rd.snapshot != nil {
		n.storage.saveSnapshot(rd.snapshot, record{rd.state, true, rd.entries})
		n.machine.restore(rd.snapshot.Data)
	} else {
		n.storage.save(record{rd.state, false, rd.entries})
	}
	for _, m := range rd.messages {
		n.transport.send(m)
	}
	for _, entry := range rd.committed {
		n.apply(entry)
	}
	n.serveReads(rd.reads)
	growth := n.raft.log.applied - n.raft.snapshot.LastIncludedIndex
	if growth >= n.raft.snapshotEntries || growth > 0 && n.wantsSnapshot {
		n.takeSnapshot()
	}
	n.wantsSnapshot = false
}

func (n *node) apply(entry Entry) {
	if entry.Config != nil {
		n.raft.applyConfig(*entry.Config)
	}
	if entry.Command != nil {
		result := n.machine.apply(entry.Command)
		n.finishCalls(func(c *call) (outcome, bool) { return outcome{value: result}, c.Call == entry.Command.Call })
	}
	for len(n.changes) > 0 && n.changes[0].index <= entry.Index {
		if first := n.changes[0]; first.index == entry.Index && first.term == entry.Term {
			first.done <- outcome{}
		}
		n.changes = n.changes[1:]
	}
}

// takeSnapshot compacts the log, but keeps its latest entries for slow followers.
func (n *node) takeSnapshot() {
	r := n.raft
	index := r.log.applied
	r.snapshot = &Snapshot{index, r.log.term(index), r.config, marshal(n.machine)}
	n.storage.saveSnapshot(r.snapshot, record{State: r.hardState()})
	r.log.compact(index - min(index, r.snapshotEntries/10))
}

func (n *node) startCall(command Command, done chan outcome) {
	n.lastSeq++
	command.Call = CallID{n.session, n.lastSeq}
	n.calls = append(n.calls, &call{Command: command, done: done})
}

// submitCalls sends new calls, and resends those that may have been lost.
func (n *node) submitCalls() {
	for _, c := range n.calls {
		isDue := c.sentTerm != n.raft.term || c.age >= c.sentAge+retryTicks
		if n.raft.leader == "" || c.readIndex > 0 || !isDue {
			continue
		}
		c.sentTerm, c.sentAge = n.raft.term, c.age
		if c.Op == "read" {
			n.raft.submit(Message{Type: "read", Read: &Read{Call: c.Call}})
		} else {
			command := c.Command
			command.Floor = n.calls[0].Call.Seq
			n.raft.submit(Message{Type: "propose", Proposal: &command})
		}
	}
}

func (n *node) serveReads(confirmed []Read) {
	n.finishCalls(func(c *call) (outcome, bool) {
		for _, read := range confirmed {
			if read.Call == c.Call && c.Op == "read" {
				c.readIndex = read.ReadIndex
			}
		}
		return outcome{value: n.machine.Data[c.Key]}, c.readIndex > 0 && c.readIndex <= n.raft.log.applied
	})
}

func (n *node) expireCalls() {
	n.finishCalls(func(c *call) (outcome, bool) {
		c.age++
		if c.sentTerm == 0 {
			return outcome{err: errNoLeader}, c.age >= callTicks
		}
		return outcome{err: errTimeout}, c.age >= callTicks
	})
}

// finishCalls answers and removes the calls for which decide returns true.
func (n *node) finishCalls(decide func(*call) (outcome, bool)) {
	waiting := n.calls[:0]
	for _, c := range n.calls {
		if result, isFinished := decide(c); isFinished {
			c.done <- result
		} else {
			waiting = append(waiting, c)
		}
	}
	n.calls = waiting
}

func marshal(value any) []byte { return must(json.Marshal(value)) }
