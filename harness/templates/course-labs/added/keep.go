package tester

// Writes Raft's persistent state to disk, so that it survives a crash.

import (
	"bytes"
	"encoding/gob"
	"os"
	"path/filepath"
	"sync"
)

// Written alternately, so that one is always complete.
type files struct {
	sync.Mutex
	names   [2]string
	written int
}

type content struct {
	Number         int
	Raft, Snapshot []byte
}

var filesOf sync.Map // by persister

// OpenPersister returns a persister with what an earlier process saved under this path.
func OpenPersister(path string) *Persister {
	ps, f := MakePersister(), &files{names: [2]string{path + ".0", path + ".1"}}
	for _, name := range f.names {
		var c content
		saved, _ := os.ReadFile(name)
		if gob.NewDecoder(bytes.NewReader(saved)).Decode(&c) == nil && c.Number > f.written {
			f.written, ps.raftstate, ps.snapshot = c.Number, c.Raft, c.Snapshot
		}
	}
	filesOf.Store(ps, f)
	return ps
}

// keep runs at the end of each function of the persister that saves.
func (ps *Persister) keep() {
	found, ok := filesOf.Load(ps)
	if !ok {
		return
	}
	f := found.(*files)
	f.Lock()
	defer f.Unlock()
	f.written++
	ps.mu.Lock()
	c := content{f.written, ps.raftstate, ps.snapshot}
	ps.mu.Unlock()
	if err := write(f.names[f.written%2], c); err != nil {
		panic(err)
	}
	if f.written <= 2 {
		// The file is new, so its directory entry must be synced too.
		if folder, err := os.Open(filepath.Dir(f.names[0])); err == nil {
			folder.Sync()
			folder.Close()
		}
	}
}

func write(name string, c content) error {
	file, err := os.Create(name)
	if err != nil {
		return err
	}
	defer file.Close()
	if err := gob.NewEncoder(file).Encode(c); err != nil {
		return err
	}
	return file.Sync()
}
