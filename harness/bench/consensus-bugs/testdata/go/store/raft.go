package main

import "math/rand"

const (
	heartbeatTicks  = 2
	electionTicks   = 10 // The timeout is random, between this and twice this.
	snapshotTicks   = 40
	maxBatchBytes   = 1 << 20
	maxApplyEntries = 100
)

const (
	follower     = "follower"
	preCandidate = "pre-candidate"
	candidate    = "candidate"
	leader       = "leader"
)

// raft is the protocol's core. It does no I/O: step and tick change its state,
// and ready returns the work that results.
type raft struct {
	limits
	id       ID
	term     uint64
	vote     ID
	log      raftLog
	config   Config    // The last applied configuration.
	snapshot *Snapshot // The latest snapshot, for followers that are far behind.
	random   *rand.Rand

	role    string
	leader  ID
	elapsed int
	timeout int
	votes   map[ID]bool
	lead    *leadership // Nil unless this node is the leader.

	serial   uint64
	received *Snapshot
	messages []Message
	reads    []Read
}

// ready must be handled in the order of its fields: persist, send, then apply.
type ready struct {
	snapshot  *Snapshot
	state     HardState
	entries   []Entry
	messages  []Message
	committed []Entry
	reads     []Read
}

func (r *raft) hasReady() bool {
	return len(r.messages) > 0 || r.log.stable < r.log.lastIndex() || r.log.applied < r.log.commit
}

func (r *raft) ready() ready {
	if r.role == leader {
		r.replicate()
		r.advanceReads()
	}
	// Applying in pages keeps a long backlog from blocking the event loop.
	applyTo := min(r.log.commit, r.log.applied+maxApplyEntries)
	rd := ready{
		snapshot:  r.received,
		state:     r.hardState(),
		entries:   r.log.slice(r.log.stable, r.log.lastIndex()),
		messages:  r.messages,
		committed: r.log.slice(r.log.applied, applyTo),
		reads:     r.reads,
	}
	r.received, r.messages, r.reads = nil, nil, nil
	r.log.stable = r.log.lastIndex()
	r.log.applied = applyTo
	return rd
}

func (r *raft) hardState() HardState {
	return HardState{r.term, r.vote, r.log.commit, r.snapshot.LastIncludedIndex}
}

func (r *raft) send(to ID, m Message) {
	m.From, m.To = r.id, to
	if m.Term == 0 {
		m.Term = r.term
	}
	if m.Serial == 0 {
		r.serial++
		m.Serial = r.serial
	}
	r.messages = append(r.messages, m)
}

func (r *raft) reply(request, m Message) {
	m.Serial, m.PreVote = request.Serial, request.PreVote
	r.send(request.From, m)
}

func (r *raft) become(role string, term uint64, leader ID) {
	if term != r.term {
		r.term, r.vote = term, ""
	}
	r.role, r.leader, r.lead = role, leader, nil
	r.votes = map[ID]bool{}
}

func (r *raft) resetTimer() {
	r.elapsed, r.timeout = 0, electionTicks+r.random.Intn(electionTicks)
}

func (r *raft) tick() {
	r.elapsed++
	if r.role == leader {
		r.tickLeader()
	} else if r.elapsed >= r.timeout {
		r.leader = ""
		r.campaign(preCandidate, false)
	}
}

func (r *raft) step(m Message) {
	switch {
	case m.Term > r.term:
		if m.Type == "vote" && !m.Transfer && r.hasLiveLeader() {
			return
		}
		// A pre-vote and its grant carry a term that has not begun.
		if !m.PreVote || m.Type == "voteReply" && !m.VoteGranted {
			r.become(follower, m.Term, "")
		}
	case m.Term < r.term:
		// Tell the sender about the newer term.
		if m.Type == "vote" {
			r.reply(m, Message{Type: "voteReply", VoteReply: &VoteReply{}})
		} else if m.Type == "heartbeat" {
			r.reply(m, Message{Type: "heartbeatReply", Heartbeat: &Heartbeat{}})
		}
		return
	}
	switch m.Type {
	case "vote":
		r.onVote(m)
	case "voteReply":
		r.onVoteReply(m)
	case "append", "snapshot", "heartbeat", "timeoutNow", "readReply":
		r.stepFollower(m)
	default:
		if r.role == leader {
			r.stepLeader(m)
		}
	}
}

// submit passes a proposal or a read to the leader. It may be lost on the way.
func (r *raft) submit(m Message) {
	if r.role == leader {
		m.From = r.id
		r.stepLeader(m)
	} else {
		r.send(r.leader, m)
	}
}
