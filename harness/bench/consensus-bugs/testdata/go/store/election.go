package main

func (r *raft) hasLiveLeader() bool {
	return r.role == leader || r.leader != "" && r.elapsed < electionTicks
}

func (r *raft) canCampaign() bool {
	for _, entry := range r.log.slice(r.log.applied, r.log.commit) {
		if entry.Config != nil {
			return false
		}
	}
	return r.config.isVoter(r.id)
}

func (r *raft) campaign(role string, transfer bool) {
	if !r.canCampaign() {
		return
	}
	term := r.term + 1
	if role == preCandidate {
		r.become(preCandidate, r.term, "")
	} else {
		r.become(candidate, term, "")
		r.vote = r.id
	}
	r.resetTimer()
	request := &Vote{r.log.lastIndex(), r.log.lastTerm(), transfer}
	for _, id := range r.config.Voters {
		if id != r.id {
			r.send(id, Message{Type: "vote", Term: term, PreVote: role == preCandidate, Vote: request})
		}
	}
	r.countVote(r.id)
}

func (r *raft) onVote(m Message) {
	isFree := r.vote == m.From || r.vote == "" && r.leader == "" || m.PreVote && m.Term > r.term
	isUpToDate := m.LastLogTerm > r.log.lastTerm() ||
		m.LastLogTerm == r.log.lastTerm() && m.LastLogIndex >= r.log.lastIndex()
	if !isFree || !isUpToDate {
		r.reply(m, Message{Type: "voteReply", VoteReply: &VoteReply{}})
		return
	}
	if !m.PreVote {
		r.vote = m.From
		r.resetTimer()
	}
	r.reply(m, Message{Type: "voteReply", Term: m.Term, VoteReply: &VoteReply{true}})
}

func (r *raft) onVoteReply(m Message) {
	isAwaited := r.role == candidate && !m.PreVote ||
		r.role == preCandidate && m.PreVote && m.Term == r.term+1
	if isAwaited && m.VoteGranted {
		r.countVote(m.From)
	}
}

func (r *raft) countVote(from ID) {
	r.votes[from] = true
	if !r.config.hasQuorum(func(id ID) bool { return r.votes[id] }) {
		return
	}
	if r.role == preCandidate {
		r.campaign(candidate, false)
	} else {
		r.becomeLeader()
	}
}

// transferTo stops proposals, and hands over once the target has the whole log.
func (r *raft) transferTo(name string) error {
	if r.role != leader {
		return errNotLeader
	}
	for _, id := range r.config.Voters {
		if id.name() == name && id != r.id {
			r.lead.transferee, r.lead.transferElapsed = id, 0
			r.continueTransfer(id)
			return nil
		}
	}
	return errDeclined
}

func (r *raft) continueTransfer(id ID) {
	if id == r.lead.transferee && r.lead.progress[id].match == r.log.lastIndex() {
		r.send(id, Message{Type: "timeoutNow"})
	}
}

func (r *raft) isTransferring() bool { return r.lead.transferee != "" }

func (r *raft) tickTransfer() {
	r.lead.transferElapsed++
	if r.lead.transferElapsed >= electionTicks {
		r.lead.transferee = ""
	}
}
