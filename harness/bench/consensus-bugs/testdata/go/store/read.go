package main

// pendingRead waits for a majority to answer a heartbeat sent after it arrived.
type pendingRead struct {
	from  ID
	call  CallID
	index uint64
	round uint64 // 0 until that heartbeat is sent.
}

// advanceReads starts one round for all new reads, and releases confirmed ones.
func (r *raft) advanceReads() {
	if r.log.term(r.log.commit) != r.term {
		return
	}
	var waiting []pendingRead
	needsRound := false
	for _, read := range r.lead.reads {
		if read.round == 0 {
			read.index, read.round = r.log.commit, r.lead.round+1
			needsRound = true
		}
		hasAnswered := func(id ID) bool { return id == r.id || r.lead.progress[id].round >= read.round }
		if !r.config.hasQuorum(hasAnswered) {
			waiting = append(waiting, read)
		} else if read.from == r.id {
			r.reads = append(r.reads, Read{read.call, read.index})
		} else {
			r.send(read.from, Message{Type: "readReply", Read: &Read{read.call, read.index}})
		}
	}
	r.lead.reads = waiting
	if needsRound {
		r.sendHeartbeats()
	}
}
