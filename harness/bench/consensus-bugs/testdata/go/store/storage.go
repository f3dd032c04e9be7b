package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"hash/crc32"
	"log"
	"os"
	"path/filepath"
	"strings"
)

type HardState struct {
	Term          uint64 `json:"term"`
	Vote          ID     `json:"vote"`
	Commit        uint64 `json:"commit"`
	SnapshotIndex uint64 `json:"snapshotIndex"` // Selects the snapshot file.
}

// record is one atomic write to the write-ahead log. Its entries replace any
// earlier ones from their first index on.
type record struct {
	State      HardState `json:"state"`
	ClearsLog  bool      `json:"clearsLog,omitempty"`
	NewEntries []Entry   `json:"entries,omitempty"`
}

type segment struct {
	number   int
	maxIndex uint64
}

// storage keeps a segmented write-ahead log and the snapshot that it continues.
type storage struct {
	dir          string
	segmentBytes int
	segments     []segment
	file         *os.File
	size         int
	saved        HardState
}

// encodeLine returns a line that has a checksum and the value's JSON.
func encodeLine(value any) []byte {
	body := marshal(value)
	return fmt.Appendf(nil, "%08x %s\n", crc32.ChecksumIEEE(body), body)
}

func decodeLine(line []byte, value any) bool {
	if len(line) < 10 || line[len(line)-1] != '\n' {
		return false
	}
	body := line[9 : len(line)-1]
	return string(line[:9]) == fmt.Sprintf("%08x ", crc32.ChecksumIEEE(body)) && json.Unmarshal(body, value) == nil
}

func (s *storage) path(name string) string { return filepath.Join(s.dir, name) }
func segmentName(number int) string        { return fmt.Sprintf("wal-%010d", number) }
func snapshotName(index uint64) string     { return fmt.Sprintf("snapshot-%020d", index) }

func (s *storage) list(prefix string) []string {
	var names []string
	for _, file := range must(os.ReadDir(s.dir)) {
		if strings.HasPrefix(file.Name(), prefix) {
			names = append(names, file.Name())
		}
	}
	return names
}

func (s *storage) syncDir() {
	dir := must(os.Open(s.dir))
	check(dir.Sync())
	check(dir.Close())
}

// writeFile creates or replaces a file atomically and durably.
func (s *storage) writeFile(name string, value any) {
	file := must(os.Create(s.path("temporary")))
	must(file.Write(encodeLine(value)))
	check(file.Sync())
	check(file.Close())
	check(os.Rename(file.Name(), s.path(name)))
	s.syncDir()
}

func (s *storage) readFile(name string, value any) {
	if !decodeLine(must(os.ReadFile(s.path(name))), value) {
		log.Fatalf("%s is corrupt", name)
	}
}

// load recovers the state, the snapshot, and the entries after the snapshot.
func (s *storage) load() (HardState, *Snapshot, []Entry) {
	var records []record
	names := s.list("wal-")
	for i, name := range names {
		records = append(records, s.readSegment(name, i == len(names)-1)...)
	}
	if len(records) > 0 {
		s.saved = records[len(records)-1].State
	}
	var entries []Entry
	for _, rec := range records {
		if rec.ClearsLog {
			entries = nil
		}
		for _, entry := range rec.NewEntries {
			for len(entries) > 0 && entries[len(entries)-1].Index >= entry.Index {
				entries = entries[:len(entries)-1]
			}
			if entry.Index > s.saved.SnapshotIndex {
				entries = append(entries, entry)
			}
		}
	}
	snapshot := &Snapshot{}
	s.readFile(snapshotName(s.saved.SnapshotIndex), snapshot)
	if len(names) == 0 {
		s.segments = []segment{{number: 1}}
	}
	s.openLastSegment()
	return s.saved, snapshot, entries
}

// readSegment sets size to the length of the segment's valid records. Each
// record is synced before the next is written, so only the last can be torn.
func (s *storage) readSegment(name string, isLast bool) (records []record) {
	var seg segment
	must(fmt.Sscanf(name, "wal-%d", &seg.number))
	s.size = 0
	isTorn := false
	for _, line := range bytes.SplitAfter(must(os.ReadFile(s.path(name))), []byte("\n")) {
		var rec record
		isValid := decodeLine(line, &rec)
		if isValid && isTorn || !isValid && !isLast && len(line) > 0 {
			log.Fatalf("%s is corrupt at byte %d", name, s.size)
		}
		if isTorn = !isValid; isValid {
			records = append(records, rec)
			s.size += len(line)
			seg.cover(rec.NewEntries)
		}
	}
	s.segments = append(s.segments, seg)
	return records
}

func (seg *segment) cover(entries []Entry) {
	if len(entries) > 0 {
		seg.maxIndex = max(seg.maxIndex, entries[len(entries)-1].Index)
	}
}

func (s *storage) lastSegment() *segment { return &s.segments[len(s.segments)-1] }

func (s *storage) openLastSegment() {
	s.file = must(os.OpenFile(s.path(segmentName(s.lastSegment().number)), os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o644))
	check(s.file.Truncate(int64(s.size)))
	check(s.file.Sync())
	s.syncDir()
}

// save appends a record and syncs it. A new commit index alone is not worth a sync.
func (s *storage) save(rec record) {
	s.saved.Commit = rec.State.Commit
	if rec.State == s.saved && len(rec.NewEntries) == 0 {
		return
	}
	if s.size >= s.segmentBytes {
		check(s.file.Close())
		s.segments, s.size = append(s.segments, segment{number: s.lastSegment().number + 1}), 0
		s.openLastSegment()
	}
	s.size += must(s.file.Write(encodeLine(rec)))
	check(s.file.Sync())
	s.lastSegment().cover(rec.NewEntries)
	s.saved = rec.State
}

// saveSnapshot stores a snapshot with the record that selects it, and then
// removes the files that the snapshot makes obsolete.
func (s *storage) saveSnapshot(snapshot *Snapshot, rec record) {
	name := snapshotName(snapshot.LastIncludedIndex)
	s.writeFile(name, snapshot)
	s.save(rec)
	for _, other := range s.list("snapshot-") {
		if other != name {
			check(os.Remove(s.path(other)))
		}
	}
	for len(s.segments) > 1 && s.segments[0].maxIndex <= snapshot.LastIncludedIndex {
		check(os.Remove(s.path(segmentName(s.segments[0].number))))
		s.syncDir()
		s.segments = s.segments[1:]
	}
}
