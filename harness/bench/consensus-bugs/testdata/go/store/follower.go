package main

// stepFollower handles a message from the leader of the current term.
func (r *raft) stepFollower(m Message) {
	if r.role != follower || r.leader != m.From {
		r.become(follower, m.Term, m.From)
		r.resetTimer()
	}
	r.elapsed = 0
	switch m.Type {
	case "append":
		r.reply(m, Message{Type: "appendReply", AppendReply: r.onAppend(m.Append)})
	case "snapshot":
		r.reply(m, Message{Type: "appendReply", AppendReply: r.onSnapshot(m.Snapshot)})
	case "heartbeat":
		r.log.commitTo(m.Commit)
		r.reply(m, Message{Type: "heartbeatReply", Heartbeat: &Heartbeat{Round: m.Round}})
	case "timeoutNow":
		r.campaign(candidate, true)
	case "readReply":
		r.reads = append(r.reads, *m.Read)
	}
}

func (r *raft) onAppend(a *Append) *AppendReply {
	if a.PrevLogIndex < r.log.offset {
		return &AppendReply{Success: true, MatchIndex: r.log.commit}
	}
	if r.log.term(a.PrevLogIndex) != a.PrevLogTerm {
		index, term := r.log.conflict(a.PrevLogIndex)
		return &AppendReply{Rejected: a.PrevLogIndex, ConflictIndex: index, ConflictTerm: term}
	}
	r.log.merge(a.Entries)
	last := a.PrevLogIndex + uint64(len(a.Entries))
	r.log.commitTo(min(a.LeaderCommit, last))
	return &AppendReply{Success: true, MatchIndex: last}
}

func (r *raft) onSnapshot(s *Snapshot) *AppendReply {
	switch {
	case s.LastIncludedIndex <= r.log.commit:
	case r.log.term(s.LastIncludedIndex) == s.LastIncludedTerm:
		r.log.commitTo(s.LastIncludedIndex)
	default:
		r.log = logAfter(s)
		r.config = s.Config
		r.snapshot, r.received = s, s
	}
	return &AppendReply{Success: true, MatchIndex: r.log.commit}
}
