package main

const minVoters = 2

func without(ids []ID, name string) []ID {
	rest := []ID{}
	for _, id := range ids {
		if id.name() != name {
			rest = append(rest, id)
		}
	}
	return rest
}

func (r *raft) checkCanChangeMembers() error {
	if r.role != leader {
		return errNotLeader
	}
	if r.lead.pendingConfig > r.log.applied || r.isTransferring() {
		return errBusy
	}
	return nil
}

func (r *raft) proposeConfig(config Config) {
	r.appendEntry(Entry{Type: "configuration", Config: &config})
	r.lead.pendingConfig = r.log.lastIndex()
}

// addMember adds a learner, which the leader promotes once it has caught up.
func (r *raft) addMember(id ID) error {
	if err := r.checkCanChangeMembers(); err != nil {
		return err
	}
	for _, member := range r.config.members() {
		if member == id {
			return nil
		} else if member.name() == id.name() {
			return errDeclined
		}
	}
	r.proposeConfig(Config{r.config.Voters, append(without(r.config.Learners, id.name()), id)})
	return nil
}

func (r *raft) promoteLearner() {
	for _, id := range r.config.Learners {
		p := r.lead.progress[id]
		hasCaughtUp := p.flow == replicating && p.match+uint64(r.maxBatchEntries) >= r.log.commit
		if hasCaughtUp && r.checkCanChangeMembers() == nil {
			r.proposeConfig(Config{append(without(r.config.Voters, id.name()), id), without(r.config.Learners, id.name())})
		}
	}
}

// removeMember appends an entry even for a node that is not a member, so that
// the entry's commit proves that the node is gone.
func (r *raft) removeMember(name string) error {
	if err := r.checkCanChangeMembers(); err != nil {
		return err
	}
	config := Config{without(r.config.Voters, name), without(r.config.Learners, name)}
	if len(config.Voters) < minVoters {
		return errDeclined
	}
	r.proposeConfig(config)
	return nil
}

// applyConfig puts a committed configuration into effect.
func (r *raft) applyConfig(config Config) {
	r.config = config
	if r.role == follower {
		return
	}
	if r.role != leader || !config.isVoter(r.id) {
		r.become(follower, r.term, "")
		return
	}
	r.trackMembers()
	r.advanceCommit()
}

func (r *raft) trackMembers() {
	tracked := map[ID]*progress{}
	for _, id := range r.config.members() {
		if tracked[id] = r.lead.progress[id]; tracked[id] == nil {
			tracked[id] = &progress{next: r.log.lastIndex() + 1}
		}
	}
	r.lead.progress = tracked
}
