package main

import (
	"encoding/json"
	"net/http"
	"strings"
	"time"
)

const requestTimeout = 4 * time.Second

type apiError struct {
	status  int
	message string
}

func (e *apiError) Error() string { return e.message }

// Only errTimeout leaves open whether the request took effect.
var (
	errBadRequest = &apiError{http.StatusBadRequest, "bad request"}
	errNotLeader  = &apiError{http.StatusMisdirectedRequest, "not the leader"}
	errDeclined   = &apiError{http.StatusConflict, "declined"}
	errBusy       = &apiError{http.StatusServiceUnavailable, "another change is in progress"}
	errNoLeader   = &apiError{http.StatusServiceUnavailable, "no leader"}
	errTimeout    = &apiError{http.StatusGatewayTimeout, "timed out"}
)

type request struct {
	Key      string
	Value    json.RawMessage
	Expected json.RawMessage
	Member   ID
}

// ServeHTTP serves POST /OPERATION, with JSON in the request and the response.
func (n *node) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	var req request
	result := outcome{err: errBadRequest}
	if json.NewDecoder(r.Body).Decode(&req) == nil {
		done := make(chan outcome, 1)
		op := strings.TrimPrefix(r.URL.Path, "/")
		n.events <- func() { n.dispatch(op, req, done) }
		timer := time.NewTimer(requestTimeout)
		defer timer.Stop()
		select {
		case result = <-done:
		case <-timer.C:
			result.err = errTimeout
		}
	}
	if result.err != nil {
		http.Error(w, result.err.Error(), result.err.(*apiError).status)
		return
	}
	w.Write(marshal(result.value))
}

func (n *node) dispatch(op string, req request, done chan outcome) {
	switch op {
	case "read", "write", "cas", "delete":
		// Marshaling gives the values the form that they have on the other nodes.
		n.startCall(Command{Op: op, Key: req.Key, Value: marshal(req.Value), Expected: marshal(req.Expected)}, done)
	case "add":
		n.awaitChange(n.raft.addMember(req.Member), done)
	case "remove":
		n.awaitChange(n.raft.removeMember(req.Member.name()), done)
	case "transfer":
		done <- outcome{err: n.raft.transferTo(req.Member.name())}
	case "snapshot":
		n.wantsSnapshot = true
		n.queries = append(n.queries, func() { done <- outcome{} })
	case "status":
		n.queries = append(n.queries, func() { done <- outcome{value: n.status()} })
	default:
		done <- outcome{err: errBadRequest}
	}
}

func (n *node) awaitChange(err error, done chan outcome) {
	if err != nil || n.raft.lead.pendingConfig <= n.raft.log.applied {
		done <- outcome{err: err}
	} else {
		n.changes = append(n.changes, change{n.raft.lead.pendingConfig, n.raft.term, done})
	}
}

func (n *node) status() map[string]any {
	r := n.raft
	status := map[string]any{
		"id": r.id, "term": r.term, "role": r.role, "config": r.config,
		"commitIndex": r.log.commit, "appliedIndex": r.log.applied, "hash": n.machine.hash,
	}
	if r.role == leader {
		match := map[string]uint64{}
		r.eachFollower(func(id ID, p *progress) { match[id.name()] = p.match })
		status["matchIndex"] = match
	} else if !r.config.isVoter(r.id) {
		status["role"] = "learner"
	}
	return status
}
