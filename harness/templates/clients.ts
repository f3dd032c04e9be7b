// The Python and Go clients that `faultline init` writes. Each reads one operation per line and prints one result per line.

export interface ClientProcess {
  readonly path: string;
  /** Source code of the array with its command line. */
  readonly command: string;
  /** Source code at the top of the adapter that compiles the client. */
  readonly build?: string;
  /** Build outputs, for `.gitignore`. */
  readonly outputs?: readonly string[];
  readonly text: string;
}

const python = `# A Faultline client. It reads one operation per line from stdin, such as
# {"f": "write", "key": "k1", "value": 3}, and prints one result per line.
import json
import sys
from urllib.error import HTTPError
from urllib.request import urlopen

url = sys.argv[1]


def invoke(op):
    """Replace this with your client library, and turn off its retries."""
    with urlopen(url, json.dumps(op).encode(), timeout=10) as reply:
        return json.load(reply)


def is_definite(error):
    """Whether the error guarantees that the operation did not take effect.

    The example node returns 503 only for a request that it has not forwarded.
    """
    return isinstance(error, HTTPError) and error.code == 503


for line in sys.stdin:
    try:
        answer = {"type": "ok", "value": invoke(json.loads(line))}
    except Exception as error:
        # "info" means that the operation may or may not have taken effect.
        outcome = "fail" if is_definite(error) else "info"
        answer = {"type": outcome, "error": str(error)}
    print(json.dumps(answer), flush=True)
`;

const go = `// A Faultline client. It reads one operation per line from stdin, such as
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
`;

/** Undefined: the adapter's own functions are the client. */
export const clientProcesses = {
  javascript: undefined,
  typescript: undefined,
  python: {
    path: 'client.py',
    command: "['python3', `${import.meta.dirname}/client.py`, url]",
    text: python,
  },
  go: {
    path: 'client.go',
    command: '[`${import.meta.dirname}/client`, url]',
    build: `import { execFileSync } from 'node:child_process';

// With --env sim, this file is loaded again inside the simulation.
if (process.env.FAULTLINE_SIMULATION === undefined)
  execFileSync('go', ['build', '-o', 'client', 'client.go'], { cwd: import.meta.dirname });

`,
    outputs: ['client'],
    text: go,
  },
} as const satisfies Readonly<Record<string, ClientProcess | undefined>>;

export type ClientLanguage = keyof typeof clientProcesses;
