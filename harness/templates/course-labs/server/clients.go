package main

// The calls of Faultline's clients, as JSON over HTTP.

import (
	"encoding/json"
	"errors"
	"log"
	"net/http"
	"strings"
)

// A call such as {"f": "write", "key": "k1", "value": 3}.
type call struct {
	Object string          `json:"object"`
	F      string          `json:"f"`
	Key    string          `json:"key"`
	Value  json.RawMessage `json:"value"`
}

// errRefused: the operation definitely did not take effect, and may be retried on another server.
var errRefused = errors.New("not the leader")

func serveClients(objects []interface{}, answer func(call) (interface{}, error)) {
	log.Fatal(http.ListenAndServe(clientAddress, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch r.URL.Path {
		case "/leads":
			json.NewEncoder(w).Encode(leadsAny(objects))
			return
		case "/unreliable", "/reliable":
			isUnreliable.Store(r.URL.Path == "/unreliable")
			return
		}
		var request call
		if err := json.NewDecoder(r.Body).Decode(&request); err != nil {
			http.Error(w, err.Error(), http.StatusBadRequest)
			return
		}
		var result interface{}
		var err error
		orCrash(func() { result, err = answer(request) })
		switch err {
		case nil:
			json.NewEncoder(w).Encode(result)
		case errRefused:
			http.Error(w, err.Error(), http.StatusMisdirectedRequest)
		default:
			http.Error(w, err.Error(), http.StatusInternalServerError)
		}
	})))
}

// numbers is the value of a key, a text such as "1 2 3", as a list. A register has a single number, and an absent key none.
func numbers(text string) json.RawMessage {
	// A register's large value is a JSON string, which may have spaces.
	if strings.HasPrefix(text, `"`) {
		return json.RawMessage("[" + text + "]")
	}
	return json.RawMessage("[" + strings.Join(strings.Fields(text), ",") + "]")
}

// leadsAny says whether one of these objects is a Raft leader.
func leadsAny(objects []interface{}) bool {
	for _, object := range objects {
		if raft, ok := object.(interface{ GetState() (int, bool) }); ok {
			if _, leads := raft.GetState(); leads {
				return true
			}
		}
	}
	return false
}
