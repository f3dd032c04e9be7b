// A Faultline client. It reads one operation per line from stdin, such as
// {"f": "write", "key": "k1", "value": 3}, and prints one result per line.
package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"net/http"
	"os"
	"time"
)

var client = http.Client{Timeout: 10 * time.Second}

// errDefinite marks errors that guarantee that the operation did not take effect.
// The example node returns 503 only for a request that it has not forwarded.
var errDefinite = errors.New("rejected")

// Replace invoke with your client library, and turn off its retries.
func invoke(url string, op []byte) (result any, err error) {
	reply, err := client.Post(url, "application/json", bytes.NewReader(op))
	if err != nil {
		return nil, err
	}
	defer reply.Body.Close()
	if reply.StatusCode == http.StatusServiceUnavailable {
		return nil, errDefinite
	}
	if reply.StatusCode != http.StatusOK {
		return nil, errors.New(reply.Status)
	}
	err = json.NewDecoder(reply.Body).Decode(&result)
	return result, err
}

func main() {
	answers := json.NewEncoder(os.Stdout)
	// A bufio.Scanner would stop at the first line of more than 64 KiB.
	for ops := json.NewDecoder(os.Stdin); ; {
		var op json.RawMessage
		if ops.Decode(&op) != nil {
			return
		}
		result, err := invoke(os.Args[1], op)
		if err != nil {
			// "info" means that the operation may or may not have taken effect.
			outcome := "info"
			if errors.Is(err, errDefinite) {
				outcome = "fail"
			}
			answers.Encode(map[string]any{"type": outcome, "error": err.Error()})
			continue
		}
		answers.Encode(map[string]any{"type": "ok", "value": result})
	}
}
