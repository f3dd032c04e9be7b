package main

import "strings"

// ID identifies a member. A founding member's ID is its name. A node that joins
// later gets "name/suffix", so a wiped node is never taken for its former self.
type ID string

func (id ID) name() string {
	name, _, _ := strings.Cut(string(id), "/")
	return name
}

// Config lists the members. It is never modified in place.
type Config struct {
	Voters   []ID `json:"voters"`
	Learners []ID `json:"learners"`
}

func (c Config) members() []ID {
	return append(append([]ID{}, c.Voters...), c.Learners...)
}

func (c Config) isVoter(id ID) bool {
	for _, voter := range c.Voters {
		if voter == id {
			return true
		}
	}
	return false
}

// hasQuorum reports whether a majority of the voters satisfy the predicate.
func (c Config) hasQuorum(agrees func(ID) bool) bool {
	count := 0
	for _, id := range c.Voters {
		if agrees(id) {
			count++
		}
	}
	return count > len(c.Voters)/2
}

// Entry holds a command, a configuration, or neither (a new leader's no-op).
type Entry struct {
	Index   uint64   `json:"index"`
	Term    uint64   `json:"term"`
	Type    string   `json:"type,omitempty"`
	Command *Command `json:"command,omitempty"`
	Config  *Config  `json:"config,omitempty"`
}

// Message is a one-way message. Its type determines which embedded part is set.
type Message struct {
	Type     string   `json:"type"`
	From     ID       `json:"from"`
	To       ID       `json:"to"`
	Term     uint64   `json:"term,omitempty"`
	Serial   uint64   `json:"id,omitempty"` // A reply repeats its request's serial.
	PreVote  bool     `json:"preVote,omitempty"`
	Proposal *Command `json:"proposal,omitempty"`
	*Vote
	*VoteReply
	*Append
	*AppendReply
	*Snapshot
	*Heartbeat
	*Read
}

type Vote struct {
	LastLogIndex uint64 `json:"lastLogIndex"`
	LastLogTerm  uint64 `json:"lastLogTerm"`
	Transfer     bool   `json:"transfer,omitempty"`
}

type VoteReply struct {
	VoteGranted bool `json:"voteGranted"`
}

type Append struct {
	PrevLogIndex uint64  `json:"prevLogIndex"`
	PrevLogTerm  uint64  `json:"prevLogTerm"`
	Entries      []Entry `json:"entries"`
	LeaderCommit uint64  `json:"leaderCommit"`
}

// AppendReply answers an append or a snapshot.
type AppendReply struct {
	Success       bool   `json:"success"`
	MatchIndex    uint64 `json:"matchIndex,omitempty"`
	Rejected      uint64 `json:"rejectedPrev,omitempty"`
	ConflictIndex uint64 `json:"conflictIndex,omitempty"`
	ConflictTerm  uint64 `json:"conflictTerm,omitempty"`
}

type Snapshot struct {
	LastIncludedIndex uint64 `json:"lastIncludedIndex"`
	LastIncludedTerm  uint64 `json:"lastIncludedTerm"`
	Config            Config `json:"config"`
	Data              []byte `json:"data"`
}

type Heartbeat struct {
	Commit uint64 `json:"commit,omitempty"`
	Round  uint64 `json:"round"`
}

// Read asks the leader for a read index, and carries it back.
type Read struct {
	Call      CallID `json:"call"`
	ReadIndex uint64 `json:"readIndex,omitempty"`
}
