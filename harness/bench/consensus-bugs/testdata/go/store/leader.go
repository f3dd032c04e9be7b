package main

// leadership is the state that lasts for one term as the leader.
type leadership struct {
	progress        map[ID]*progress
	pendingConfig   uint64 // No change of members may begin until this index is applied.
	transferee      ID
	transferElapsed int
	round           uint64 // The number of the latest heartbeat.
	reads           []pendingRead
}

type flow int

const (
	probing      flow = iota // One append at a time, until the logs match.
	replicating              // Appends are pipelined, up to the window's size.
	snapshotting             // Nothing is sent until the snapshot is acknowledged.
)

// progress is what the leader knows about one member.
type progress struct {
	flow        flow
	match, next uint64
	inflight    []uint64 // The last index of each unacknowledged append.
	sentCommit  uint64
	round       uint64 // The latest heartbeat that it answered.
	isActive    bool   // Whether it has answered since the last quorum check.
	waited      int    // Ticks since the snapshot was sent.
}

func (p *progress) enter(flow flow, next uint64) {
	p.flow, p.next, p.inflight, p.waited = flow, next, nil, 0
}

func (r *raft) becomeLeader() {
	r.become(leader, r.term, r.id)
	r.resetTimer()
	r.lead = &leadership{pendingConfig: r.log.lastIndex() + 1}
	r.trackMembers()
	r.appendEntry(Entry{})
}

func (r *raft) appendEntry(entry Entry) {
	entry.Index, entry.Term = r.log.lastIndex()+1, r.term
	r.log.entries = append(r.log.entries, entry)
	// The entry is persisted before anything that depends on this is sent or applied.
	r.lead.progress[r.id].match = entry.Index
	r.advanceCommit()
}

func (r *raft) advanceCommit() {
	for _, voter := range r.config.Voters {
		index := r.lead.progress[voter].match
		hasEntry := func(id ID) bool { return r.lead.progress[id].match >= index }
		if r.log.term(index) == r.term && r.config.hasQuorum(hasEntry) {
			r.log.commitTo(index)
		}
	}
}

func (r *raft) eachFollower(visit func(ID, *progress)) {
	for _, id := range r.config.members() {
		if id != r.id {
			visit(id, r.lead.progress[id])
		}
	}
}

func (r *raft) tickLeader() {
	if r.elapsed >= electionTicks {
		r.resetTimer()
		if !r.config.hasQuorum(func(id ID) bool { return id == r.id || r.lead.progress[id].isActive }) {
			r.become(follower, r.term, "")
			return
		}
		r.eachFollower(func(_ ID, p *progress) { p.isActive = false })
	}
	r.eachFollower(func(_ ID, p *progress) {
		if p.flow == snapshotting {
			if p.waited++; p.waited >= snapshotTicks {
				p.enter(probing, p.match+1)
			}
		}
	})
	r.tickTransfer()
	r.promoteLearner()
	if r.elapsed%heartbeatTicks == 0 {
		r.sendHeartbeats()
	}
}

func (r *raft) sendHeartbeats() {
	r.lead.round++
	r.eachFollower(func(id ID, p *progress) {
		r.send(id, Message{Type: "heartbeat", Heartbeat: &Heartbeat{min(p.match, r.log.commit), r.lead.round}})
	})
}

func (r *raft) stepLeader(m Message) {
	p := r.lead.progress[m.From]
	if p == nil {
		return
	}
	switch m.Type {
	case "propose":
		if !r.isTransferring() {
			r.appendEntry(Entry{Command: m.Proposal})
		}
	case "read":
		r.lead.reads = append(r.lead.reads, pendingRead{from: m.From, call: m.Call})
	case "appendReply":
		p.isActive = true
		if m.Success {
			r.onAccepted(m.From, p, m.MatchIndex)
		} else {
			r.onRejected(p, m.AppendReply)
		}
	case "heartbeatReply":
		p.isActive, p.round = true, max(p.round, m.Round)
		// Appends or their replies may have been lost. An empty append finds out.
		if p.flow != snapshotting && p.match < r.log.lastIndex() {
			r.sendAppend(m.From, p)
		}
	}
}

func (r *raft) onAccepted(id ID, p *progress, index uint64) {
	if index < p.match {
		return
	}
	p.match, p.next = index, max(p.next, index+1)
	if p.flow == probing || p.flow == snapshotting && index+1 >= p.next {
		p.enter(replicating, index+1)
	}
	for len(p.inflight) > 0 && p.inflight[0] <= index {
		p.inflight = p.inflight[1:]
	}
	r.advanceCommit()
	r.continueTransfer(id)
}

func (r *raft) onRejected(p *progress, reply *AppendReply) {
	if p.flow == replicating && reply.Rejected > p.match {
		p.enter(probing, p.match+1)
	} else if p.flow == probing && reply.Rejected == p.next-1 {
		p.enter(probing, max(p.match+1, reply.ConflictIndex))
	}
}

func (r *raft) isPaused(p *progress) bool {
	return p.flow == snapshotting || p.flow == probing && len(p.inflight) > 0 || len(p.inflight) >= r.maxInflight
}

// replicate sends each follower the entries and the commit index that it lacks.
func (r *raft) replicate() {
	r.eachFollower(func(id ID, p *progress) {
		for !r.isPaused(p) && (p.next <= r.log.lastIndex() || p.sentCommit < r.log.commit) {
			if !r.sendAppend(id, p) {
				return
			}
		}
	})
}

// sendAppend sends one append, which is empty if the follower's window is full.
// It returns false if the follower needs a snapshot instead.
func (r *raft) sendAppend(id ID, p *progress) bool {
	prev := p.next - 1
	if prev < r.log.offset {
		r.sendSnapshot(id, p)
		return false
	}
	entries := []Entry{}
	if !r.isPaused(p) {
		entries = r.log.batch(prev, r.maxBatchEntries)
	}
	r.send(id, Message{Type: "append", Append: &Append{prev, r.log.term(prev), entries, r.log.commit}})
	p.sentCommit = r.log.commit
	if len(entries) > 0 {
		last := prev + uint64(len(entries))
		p.inflight = append(p.inflight, last)
		if p.flow == replicating {
			p.next = last + 1
		}
	}
	return true
}

func (r *raft) sendSnapshot(id ID, p *progress) {
	if p.isActive {
		r.send(id, Message{Type: "snapshot", Snapshot: r.snapshot})
		p.enter(snapshotting, r.snapshot.LastIncludedIndex+1)
	}
}
