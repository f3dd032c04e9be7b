// Records what Go's encoder sends: go run record.go > recorded.json
package main

import (
	"encoding/gob"
	"encoding/hex"
	"encoding/json"
	"errors"
	"math"
	"math/big"
	"net"
	"net/rpc"
	"net/url"
	"os"
	"sync"
	"time"
)

type Header struct{ Term uint64 }
type Put struct {
	Key   string
	Value any
}
type Point struct{ X, Y int }
type Entry struct {
	Term    int
	Command any
}
type AppendArgs struct {
	Header
	PrevLogIndex, PrevLogTerm, LeaderCommit int
	Entries                                 []Entry
}
type AppendReply struct {
	Header
	Success bool
}
type VoteArgs struct{ Term, LastLogIndex, LastLogTerm int }
type VoteReply struct {
	Term        int
	VoteGranted bool
}
type Kinds struct {
	Bool    bool
	Ints    []int64
	Uint    uint64
	Floats  []float64
	Complex complex128
	Text    string
	Bytes   []byte
	Array   [2]byte
	Names   map[string]int
	Points  map[Point]bool
	Any     []any
	Big     *big.Int
	Link    *url.URL
	Next    *Point
}
type PreVote struct{ Term int }
type Chain struct{ Next *Chain }

var (
	lock     sync.Mutex
	recorded = map[string][][2]string{}
)

type tap struct {
	net.Conn
	name, side string
}

func (t tap) Write(bytes []byte) (int, error) {
	lock.Lock()
	turns := recorded[t.name]
	if len(turns) == 0 || turns[len(turns)-1][0] != t.side {
		turns = append(turns, [2]string{t.side, ""})
	}
	turns[len(turns)-1][1] += hex.EncodeToString(bytes)
	recorded[t.name] = turns
	lock.Unlock()
	if t.Conn == nil {
		return len(bytes), nil
	}
	return t.Conn.Write(bytes)
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}

func plain(name string, values ...any) {
	encoder := gob.NewEncoder(tap{nil, name, "caller"})
	for _, value := range values {
		check(encoder.Encode(value))
	}
}

type Election struct{ mayVote chan bool }

func (e Election) RequestVote(args VoteArgs, reply *VoteReply) error {
	<-e.mayVote
	reply.Term = args.Term
	return nil
}

func (e Election) AppendEntries(args AppendArgs, reply *AppendReply) error {
	if args.Term == 1 {
		return errors.New("stopped")
	}
	*reply = AppendReply{args.Header, true}
	return nil
}

func calls() {
	near, far := net.Pipe()
	service := Election{make(chan bool)}
	check(rpc.Register(service))
	go rpc.ServeConn(tap{far, "rpc", "callee"})
	client := rpc.NewClient(tap{near, "rpc", "caller"})
	vote := client.Go("Election.RequestVote", VoteArgs{Term: 2}, &VoteReply{}, nil)
	_ = client.Call("Election.AppendEntries", AppendArgs{Header: Header{1}}, &AppendReply{})
	entries := []Entry{{2, Put{"a", Point{1, 0}}}, {2, nil}}
	check(client.Call("Election.AppendEntries", AppendArgs{Header{2}, -1, 0, 300, entries}, &AppendReply{}))
	close(service.mayVote)
	check((<-vote.Done).Error)
}

func chain(length int) *Chain {
	if length == 0 {
		return nil
	}
	return &Chain{chain(length - 1)}
}

func main() {
	for _, value := range []any{Put{}, Point{}, &VoteArgs{}, map[any]any{}, time.Time{}} {
		gob.Register(value)
	}
	calls()
	plain("kinds", Kinds{
		true, []int64{0, -129, 1<<53 - 1, math.MinInt64}, math.MaxUint64, []float64{0.1, 17, math.Inf(-1), math.NaN()},
		1 + 2i, "é", []byte{0, 255}, [2]byte{0, 200}, map[string]int{"__proto__": 1, "b": 0}, map[Point]bool{{1, 2}: true},
		[]any{nil, 7, "x", []string{"y"}}, big.NewInt(5), &url.URL{Path: "abc"}, &Point{},
	}, Kinds{})
	var vote any = &VoteArgs{Term: 3}
	plain("interface", &vote, &vote)
	plain("zero", 0, Point{1, 2})
	plain("number", 300, Point{1, 2})
	plain("string", "n1", Point{1, 2})
	plain("slice", []int{1}, Point{1, 2})
	plain("envelopes", struct{ PreVote }{PreVote{1}}, struct{ Entry }{Entry{1, 2}}, struct {
		Header
		Term int
	}{Header{1}, 2}, struct {
		*Header
		*Point
	}{&Header{1}, nil}, struct {
		ServiceMethod string
		Seq, Body     int
	}{"A.B", 1, 2})
	for hours := 0; hours < 6; hours++ {
		at := time.Unix(1, 0).In(time.FixedZone("", hours*3600))
		plain("encodedAgain", []Entry{{1, map[any]any{"at": at, "b": 1, "c": 2, 1: "x", "1": "y"}}})
	}
	plain("deep", chain(64), chain(65))
	check(json.NewEncoder(os.Stdout).Encode(recorded))
}
