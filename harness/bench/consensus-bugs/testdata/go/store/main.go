// A replicated key-value store on Raft.
package main

import (
	cryptorand "crypto/rand"
	"encoding/binary"
	"flag"
	"fmt"
	"log"
	"math/rand"
	"net"
	"net/http"
	"strings"
)

type limits struct {
	snapshotEntries uint64
	maxBatchEntries int
	maxInflight     int
}

func main() {
	var limits limits
	store := &storage{}
	name := flag.String("name", "", "this node's name")
	clientAddress := flag.String("client", "", "address to listen on for clients")
	peerAddress := flag.String("peer", "", "address to listen on for peers")
	cluster := flag.String("cluster", "", "all nodes, as name=address,name=address")
	joins := flag.Bool("join", false, "on the first start, wait to be added to a running cluster")
	flag.StringVar(&store.dir, "data", "", "data directory")
	flag.IntVar(&store.segmentBytes, "segment-bytes", 1<<20, "size of a write-ahead log segment")
	flag.Uint64Var(&limits.snapshotEntries, "snapshot-entries", 10000, "entries between snapshots")
	flag.IntVar(&limits.maxBatchEntries, "max-batch-entries", 256, "entries per append")
	flag.IntVar(&limits.maxInflight, "max-inflight", 256, "unacknowledged appends per follower")
	flag.Parse()

	var founders []ID
	addresses := map[string]string{}
	for _, pair := range strings.Split(*cluster, ",") {
		member, address, _ := strings.Cut(pair, "=")
		founders, addresses[member] = append(founders, ID(member)), address
	}
	delete(addresses, *name)

	if len(store.list("identity")) == 0 {
		id := ID(*name)
		if *joins {
			id, founders = ID(fmt.Sprintf("%s/%x", id, randomNumber())), nil
		}
		store.writeFile(snapshotName(0), Snapshot{Config: Config{Voters: founders}, Data: marshal(newMachine())})
		store.writeFile("identity", id)
	}
	n := recoverNode(store, limits)
	n.transport = newTransport(addresses)
	go acceptPeers(must(net.Listen("tcp", *peerAddress)), n.deliver)
	go n.run()
	check(http.ListenAndServe(*clientAddress, n))
}

func recoverNode(store *storage, limits limits) *node {
	state, snapshot, entries := store.load()
	r := &raft{
		limits: limits, term: state.Term, vote: state.Vote, role: follower,
		log: logAfter(snapshot), config: snapshot.Config, snapshot: snapshot,
		random: rand.New(rand.NewSource(int64(randomNumber()))),
		serial: randomNumber() >> 20,
	}
	store.readFile("identity", &r.id)
	r.log.entries = entries
	r.log.stable = r.log.lastIndex()
	r.log.commitTo(state.Commit)
	r.resetTimer()

	n := &node{raft: r, storage: store, machine: newMachine(), events: make(chan func(), queueLength)}
	n.session = fmt.Sprintf("%s-%x", r.id, randomNumber())
	n.machine.restore(snapshot.Data)
	log.Printf("%s starts in term %d with entries (%d, %d]", r.id, r.term, r.log.offset, r.log.lastIndex())
	return n
}

func randomNumber() (number uint64) {
	check(binary.Read(cryptorand.Reader, binary.BigEndian, &number))
	return number
}

// check stops the process, because a node cannot continue safely after an I/O error.
func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}
