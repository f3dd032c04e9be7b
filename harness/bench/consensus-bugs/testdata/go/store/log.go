package main

import "log"

// raftLog is the in-memory log, which begins after the last compacted entry.
type raftLog struct {
	offset     uint64 // The index of the last compacted entry.
	offsetTerm uint64
	entries    []Entry
	stable     uint64 // The last index that was handed to storage.
	commit     uint64
	applied    uint64
}

func (l *raftLog) lastIndex() uint64 { return l.offset + uint64(len(l.entries)) }
func (l *raftLog) lastTerm() uint64  { return l.term(l.lastIndex()) }

// term returns 0 for an index outside the log.
func (l *raftLog) term(index uint64) uint64 {
	if index < l.offset || index > l.lastIndex() {
		return 0
	}
	if index == l.offset {
		return l.offsetTerm
	}
	return l.entries[index-l.offset-1].Term
}

// slice copies the entries in (after, last].
func (l *raftLog) slice(after, last uint64) []Entry {
	return append([]Entry{}, l.entries[after-l.offset:last-l.offset]...)
}

// batch returns as many entries after the index as fit into one message.
func (l *raftLog) batch(after uint64, maxEntries int) []Entry {
	entries := l.slice(after, min(l.lastIndex(), after+uint64(maxEntries)))
	size := 0
	for i, entry := range entries {
		if entry.Command != nil {
			size += len(entry.Command.Value) + len(entry.Command.Expected)
		}
		if i > 0 && size > maxBatchBytes {
			return entries[:i]
		}
	}
	return entries
}

// merge adds a leader's entries, and truncates the log at the first conflict.
func (l *raftLog) merge(entries []Entry) {
	for i, entry := range entries {
		if l.term(entry.Index) == entry.Term {
			continue
		}
		if entry.Index <= l.commit {
			log.Panicf("entry %d conflicts with a committed entry", entry.Index)
		}
		l.entries = append(l.entries[:entry.Index-l.offset-1], entries[i:]...)
		l.stable = min(l.stable, entry.Index-1)
		return
	}
}

// conflict tells a leader where to retry after a mismatch at the index.
func (l *raftLog) conflict(index uint64) (first, term uint64) {
	if index > l.lastIndex() {
		return l.lastIndex() + 1, 0
	}
	term = l.term(index)
	for index > l.commit+1 && l.term(index-1) == term {
		index--
	}
	return index, term
}

func (l *raftLog) commitTo(index uint64) {
	if index > l.lastIndex() {
		log.Panicf("commit index %d is beyond the last index %d", index, l.lastIndex())
	}
	l.commit = max(l.commit, index)
}

func (l *raftLog) compact(index uint64) {
	if index > l.offset {
		l.offset, l.offsetTerm, l.entries = index, l.term(index), l.slice(index, l.lastIndex())
	}
}

// logAfter returns an empty log that continues the snapshot.
func logAfter(s *Snapshot) raftLog {
	index := s.LastIncludedIndex
	return raftLog{offset: index, offsetTerm: s.LastIncludedTerm, stable: index, commit: index, applied: index}
}

func min(a, b uint64) uint64 {
	if a < b {
		return a
	}
	return b
}

func max(a, b uint64) uint64 {
	if a > b {
		return a
	}
	return b
}
