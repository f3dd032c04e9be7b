// A key-value store, replicated with hashicorp/raft. Its leader answers:
//
//	GET  /keys/NAME         the value
//	PUT  /keys/NAME         writes the body
//	POST /keys/NAME         with the form from=OLD&to=NEW, writes NEW only if the value is OLD
//	DELETE /keys/NAME
//	GET  /raft/leads        any node answers whether it is the leader
//	GET  /raft/members
//	GET  /raft/status       any node answers with its term, role, indexes and a hash of its state
//	POST /raft/join?id=ID, /raft/leave?id=ID, /raft/transfer?id=ID
//	POST /raft/snapshot     any node takes one
//
// Before you look for a finding's cause here, see the library's known bugs 695, 696 and 697 in store.mjs.
package main

import (
	"encoding/json"
	"flag"
	"fmt"
	"hash/crc32"
	"io"
	"log"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/hashicorp/raft"
	// New code should use github.com/hashicorp/raft-boltdb/v2, with the same functions.
	raftboltdb "github.com/hashicorp/raft-boltdb"
)

// How long a request may wait for Raft to accept it. A request that times out has no effect.
const patience = 5 * time.Second

// A write is an entry in the Raft log.
type write struct {
	Key, Value string
	// Only if the key has this value.
	If *string
	// Removes the key instead.
	Delete bool `json:",omitempty"`
}

// values is the replicated state machine.
type values struct {
	sync.RWMutex
	contents
}

// contents is what a snapshot holds.
type contents struct {
	ByKey map[string]string
	// The log index of the last write.
	Index uint64
}

// Apply returns whether the write took effect.
func (v *values) Apply(entry *raft.Log) interface{} {
	var w write
	if err := json.Unmarshal(entry.Data, &w); err != nil {
		panic(err)
	}
	v.Lock()
	defer v.Unlock()
	v.Index = entry.Index
	if now, exists := v.ByKey[w.Key]; w.If != nil && (!exists || now != *w.If) {
		return false
	}
	if w.Delete {
		delete(v.ByKey, w.Key)
	} else {
		v.ByKey[w.Key] = w.Value
	}
	return true
}

func (v *values) Snapshot() (raft.FSMSnapshot, error) {
	v.RLock()
	defer v.RUnlock()
	text, err := json.Marshal(v.contents)
	return snapshot(text), err
}

func (v *values) Restore(from io.ReadCloser) error {
	defer from.Close()
	// Decoding into the current map would keep the keys that have been deleted since.
	var restored contents
	if err := json.NewDecoder(from).Decode(&restored); err != nil {
		return err
	}
	v.Lock()
	defer v.Unlock()
	v.contents = restored
	return nil
}

type snapshot []byte

func (s snapshot) Persist(to raft.SnapshotSink) error {
	if _, err := to.Write(s); err != nil {
		to.Cancel()
		return err
	}
	return to.Close()
}

func (s snapshot) Release() {}

// addresses says where this node reaches the others. Nodes may have different addresses for each other, so Raft's log has only their names.
type addresses map[raft.ServerID]raft.ServerAddress

func (a addresses) ServerAddr(id raft.ServerID) (raft.ServerAddress, error) {
	if address, known := a[id]; known {
		return address, nil
	}
	return "", fmt.Errorf("no -node %s=HOST:PORT", id)
}

// For the flag -node, which is repeated.
func (a addresses) String() string { return "" }
func (a addresses) Set(text string) error {
	id, address, found := strings.Cut(text, "=")
	if !found {
		return fmt.Errorf("write ID=HOST:PORT")
	}
	a[raft.ServerID(id)] = raft.ServerAddress(address)
	return nil
}

// startRaft bootstraps a cluster of these nodes if the directory is empty, unless the node is joining one.
func startRaft(id raft.ServerID, listen, folder string, nodes addresses, joins bool, trailingLogs, snapshotEntries uint64, state raft.FSM) (*raft.Raft, error) {
	advertised, err := net.ResolveTCPAddr("tcp", string(nodes[id]))
	if err != nil {
		return nil, err
	}
	transport, err := raft.NewTCPTransportWithConfig(listen, advertised, &raft.NetworkTransportConfig{
		ServerAddressProvider: nodes, MaxPool: 3, Timeout: 10 * time.Second,
	})
	if err != nil {
		return nil, err
	}
	disk, err := raftboltdb.NewBoltStore(filepath.Join(folder, "raft.db"))
	if err != nil {
		return nil, err
	}
	snapshots, err := raft.NewFileSnapshotStore(folder, 2, os.Stderr)
	if err != nil {
		return nil, err
	}
	hasState, err := raft.HasExistingState(disk, disk, snapshots)
	if err != nil {
		return nil, err
	}
	config := raft.DefaultConfig()
	config.LocalID = id
	config.LogLevel = "INFO"
	config.TrailingLogs = trailingLogs
	config.SnapshotThreshold = snapshotEntries
	// By default, the threshold is checked only every few minutes.
	config.SnapshotInterval = 250 * time.Millisecond
	node, err := raft.NewRaft(config, state, disk, disk, snapshots, transport)
	if err != nil || hasState || joins {
		return node, err
	}
	var cluster raft.Configuration
	for id := range nodes {
		cluster.Servers = append(cluster.Servers, raft.Server{ID: id, Address: raft.ServerAddress(id)})
	}
	// A leader may have reached the empty node first.
	if err := node.BootstrapCluster(cluster).Error(); err != raft.ErrCantBootstrap {
		return node, err
	}
	return node, nil
}

type server struct {
	*raft.Raft
	state *values
}

// read waits until this node has applied all earlier writes. That needs a majority, so a deposed leader cannot answer.
func (s server) read(w http.ResponseWriter, key string) {
	if err := s.Barrier(patience).Error(); err != nil {
		s.refuse(w, err)
		return
	}
	s.state.RLock()
	value, exists := s.state.ByKey[key]
	s.state.RUnlock()
	if !exists {
		http.Error(w, "no such key", http.StatusNotFound)
		return
	}
	io.WriteString(w, value)
}

func parseWrite(r *http.Request, key string) (write, error) {
	if r.Method == http.MethodPost {
		err := r.ParseForm()
		from := r.PostForm.Get("from")
		return write{Key: key, Value: r.PostForm.Get("to"), If: &from}, err
	}
	body, err := io.ReadAll(r.Body)
	return write{Key: key, Value: string(body), Delete: r.Method == http.MethodDelete}, err
}

func (s server) write(w http.ResponseWriter, r *http.Request, key string) {
	entry, err := parseWrite(r, key)
	if err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	data, _ := json.Marshal(entry)
	result := s.Apply(data, patience)
	if err := result.Error(); err != nil {
		s.refuse(w, err)
	} else if result.Response() == false {
		http.Error(w, "the key has another value", http.StatusConflict)
	}
}

// refuse answers with the status 421 only if the request has no effect, now or later. After other errors, a write may still happen.
func (s server) refuse(w http.ResponseWriter, err error) {
	status := http.StatusInternalServerError
	switch err {
	case raft.ErrNotLeader, raft.ErrLeadershipTransferInProgress, raft.ErrEnqueueTimeout:
		status = http.StatusMisdirectedRequest
		w.Header().Set("Leader", string(s.Leader()))
	}
	http.Error(w, err.Error(), status)
}

// status is what Faultline needs to check invariants.
func (s server) status() map[string]interface{} {
	before, role, after := s.Stats(), s.State(), s.Stats()
	// The library does not raise its commit index when it installs a snapshot.
	committed, _ := strconv.Atoi(after["commit_index"])
	if compacted, _ := strconv.Atoi(after["last_snapshot_index"]); compacted > committed {
		committed = compacted
	}
	status := map[string]interface{}{
		"term": after["term"], "commitIndex": committed, "appliedIndex": after["applied_index"],
	}
	// Otherwise the role may belong to another term.
	if before["term"] == after["term"] {
		status["role"] = role.String()
	}
	s.state.RLock()
	defer s.state.RUnlock()
	// Maps are marshaled in the order of their keys.
	text, _ := json.Marshal(s.state.ByKey)
	status["hash"], status["hashAt"] = crc32.ChecksumIEEE(text), s.state.Index
	return status
}

func (s server) administrate(w http.ResponseWriter, r *http.Request) {
	id := raft.ServerID(r.URL.Query().Get("id"))
	var done raft.Future
	switch strings.TrimPrefix(r.URL.Path, "/raft/") {
	case "leads":
		json.NewEncoder(w).Encode(s.State() == raft.Leader)
		return
	case "status":
		json.NewEncoder(w).Encode(s.status())
		return
	case "members":
		names := []raft.ServerID{}
		for _, member := range s.GetConfiguration().Configuration().Servers {
			names = append(names, member.ID)
		}
		json.NewEncoder(w).Encode(names)
		return
	case "join":
		done = s.AddVoter(id, raft.ServerAddress(id), 0, patience)
	case "leave":
		done = s.RemoveServer(id, 0, patience)
	case "transfer":
		done = s.LeadershipTransferToServer(id, raft.ServerAddress(id))
	case "snapshot":
		done = s.Snapshot()
	default:
		http.NotFound(w, r)
		return
	}
	if err := done.Error(); err != nil && err != raft.ErrNothingNewToSnapshot {
		s.refuse(w, err)
	}
}

func (s server) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	key := strings.TrimPrefix(r.URL.Path, "/keys/")
	switch {
	case key == r.URL.Path:
		s.administrate(w, r)
	case s.State() == raft.Shutdown:
		http.Error(w, "this node has left the cluster", http.StatusMisdirectedRequest)
	case r.Method == http.MethodPut, r.Method == http.MethodPost, r.Method == http.MethodDelete:
		s.write(w, r, key)
	default:
		s.read(w, key)
	}
}

func main() {
	nodes := addresses{}
	id := flag.String("id", "", "the name of this node")
	listen := flag.String("listen", "", "HOST:PORT for clients")
	listenRaft := flag.String("raft", "", "HOST:PORT for the other nodes")
	folder := flag.String("data", "", "the folder for data")
	joins := flag.Bool("join", false, "the node joins a cluster that already runs")
	trailingLogs := flag.Uint64("trailing-logs", 100, "a node that misses more entries than these gets a snapshot")
	snapshotEntries := flag.Uint64("snapshot-entries", 8192, "a node takes a snapshot after this many entries")
	flag.Var(nodes, "node", "ID=HOST:PORT of each node, this one too, as the others reach it")
	flag.Parse()
	state := &values{contents: contents{ByKey: map[string]string{}}}
	node, err := startRaft(raft.ServerID(*id), *listenRaft, *folder, nodes, *joins, *trailingLogs, *snapshotEntries, state)
	if err != nil {
		log.Fatal(err)
	}
	log.Fatal(http.ListenAndServe(*listen, server{node, state}))
}
