package main

import (
	"bytes"
	"encoding/json"
	"hash/crc32"
)

// CallID identifies a call across retries.
type CallID struct {
	Session string `json:"session"`
	Seq     uint64 `json:"seq"`
}

type Command struct {
	Call     CallID          `json:"call"`
	Floor    uint64          `json:"floor"` // The session no longer waits for calls below this.
	Op       string          `json:"op"`
	Key      string          `json:"key"`
	Value    json.RawMessage `json:"value,omitempty"`
	Expected json.RawMessage `json:"expected,omitempty"`
}

type Session struct {
	Floor   uint64          `json:"floor"`
	Results map[uint64]bool `json:"results"`
}

// machine is the replicated state: the data, and the results of recent calls.
type machine struct {
	Data     map[string]json.RawMessage `json:"data"`
	Sessions map[string]*Session        `json:"sessions"`
	hash     uint32
}

func newMachine() *machine {
	return &machine{Data: map[string]json.RawMessage{}, Sessions: map[string]*Session{}}
}

// apply executes a command at most once, and returns whether it changed the key.
func (m *machine) apply(c *Command) bool {
	session := m.Sessions[c.Call.Session]
	if session == nil {
		session = &Session{Results: map[uint64]bool{}}
		m.Sessions[c.Call.Session] = session
	}
	session.Floor = max(session.Floor, c.Floor)
	for seq := range session.Results {
		if seq < session.Floor {
			delete(session.Results, seq)
		}
	}
	if c.Call.Seq < session.Floor {
		return false
	}
	if result, isRetry := session.Results[c.Call.Seq]; isRetry {
		return result
	}
	result := m.execute(c)
	session.Results[c.Call.Seq] = result
	return result
}

func (m *machine) execute(c *Command) bool {
	old, exists := m.Data[c.Key]
	if c.Op == "cas" && !(exists && bytes.Equal(old, c.Expected)) {
		return false
	}
	if exists {
		m.hash ^= hashPair(c.Key, old)
	}
	if c.Op == "delete" {
		delete(m.Data, c.Key)
	} else {
		m.Data[c.Key] = c.Value
		m.hash ^= hashPair(c.Key, c.Value)
	}
	return true
}

func (m *machine) restore(data []byte) {
	*m = *newMachine()
	check(json.Unmarshal(data, m))
	for key, value := range m.Data {
		m.hash ^= hashPair(key, value)
	}
}

func hashPair(key string, value []byte) uint32 {
	return crc32.Update(crc32.ChecksumIEEE([]byte(key+"=")), crc32.IEEETable, value)
}
