// An HTTP store with a leader and a standby that takes over when the leader stops answering.
// Usage: store BUG ADDRESS DATA [PEER ROLE]. Tests expect the line that names a bug in a comment.
package main

import (
	"fmt"
	"net/http"
	"os"
	"strings"
	"sync"
	"sync/atomic"
	"time"
)

type store struct {
	sync.Mutex
	bug, peer string
	isLeader  atomic.Bool
	values    map[string]string
	log       *os.File
}

var client = http.Client{Timeout: 100 * time.Millisecond}

func (s *store) ask(path string) bool {
	response, err := client.Post("http://"+s.peer+path, "", nil)
	return err == nil && response.Body.Close() == nil && response.StatusCode == http.StatusOK
}

func (s *store) persist(key, value string) {
	fmt.Fprintf(s.log, "\n%s=%s;", key, value) // bug: unsynced
	if s.bug != "unsynced" {
		s.log.Sync()
	}
	s.values[key] = value
}

// The standby leads alone once it has taken over.
func (s *store) needsPeer() bool {
	return s.peer != "" && os.Args[5] == "leader"
}

func (s *store) write(w http.ResponseWriter, key, value string) {
	if s.needsPeer() && !s.ask("/copy/"+key+"/"+value) {
		panic(http.ErrAbortHandler)
	}
	s.persist(key, value)
	fmt.Fprint(w, "true")
}

func (s *store) readLocally(w http.ResponseWriter, key string) {
	value, ok := s.values[key]
	if !ok {
		value = "null"
	}
	fmt.Fprint(w, value) // bug: deposed-leader
}

func (s *store) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	parts := strings.Split(r.URL.Path, "/")
	if parts[1] == "ping" {
		return
	}
	s.Lock()
	defer s.Unlock()
	switch {
	case s.isLeader.Load() == (parts[1] == "copy"):
		w.WriteHeader(http.StatusServiceUnavailable)
	case parts[1] == "copy":
		s.persist(parts[2], parts[3])
	case parts[1] == "write":
		s.write(w, parts[2], parts[3])
	default:
		s.readLocally(w, parts[2])
	}
}

func (s *store) watchLeader() {
	for time.Sleep(200 * time.Millisecond); s.ask("/ping"); {
		time.Sleep(50 * time.Millisecond)
	}
	s.isLeader.Store(true)
}

// No system call separates the copy from its installation.
func (s *store) compactForever() {
	for range time.Tick(1500 * time.Millisecond) {
		s.Lock()
		compacted := map[string]string{}
		for key, value := range s.values {
			compacted[key] = value
		}
		s.Unlock()
		s.install(compacted)
	}
}

//go:noinline
func (s *store) install(values map[string]string) {
	s.Lock()
	defer s.Unlock()
	s.values = values
}

func (s *store) recover(data string) {
	s.log, _ = os.OpenFile(data+"/log", os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o644)
	directory, _ := os.Open(data)
	directory.Sync()
	text, _ := os.ReadFile(data + "/log")
	for _, record := range strings.Split(string(text), "\n") {
		if key, value, ok := strings.Cut(record, "="); ok && strings.HasSuffix(value, ";") {
			s.values[key] = strings.TrimSuffix(value, ";")
		}
	}
}

func main() {
	s := &store{bug: os.Args[1], values: map[string]string{}}
	s.recover(os.Args[3])
	if s.bug == "compaction" {
		go s.compactForever()
	}
	if len(os.Args) > 4 {
		s.peer = os.Args[4]
	}
	if s.peer == "" || s.needsPeer() {
		s.isLeader.Store(true)
	} else {
		go s.watchLeader()
	}
	panic(http.ListenAndServe(os.Args[2], s))
}
