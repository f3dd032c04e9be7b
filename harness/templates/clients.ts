// The programs that `faultline init` writes for clients in other languages: a call on each line of input, an answer on each line of
// output.

export interface ClientProgram {
  readonly path: string;
  /** The command that starts it, as the code of a list. */
  readonly command: string;
  /** Lines of the store's file that have to run before. */
  readonly before?: string;
  /** What they make, which no repository keeps. */
  readonly makes?: readonly string[];
  readonly text: string;
}

const python = `# Makes the calls of the test. Each is one line of input, such as {"f": "write", "key": "k1", "value": 3}, and is answered by one line.
import json
import sys
from urllib.request import urlopen

url = sys.argv[1]


def invoke(call):
    """Makes one call, once, and returns its result. Replace this by a call of your client library."""
    with urlopen(url, json.dumps(call).encode(), timeout=10) as reply:
        return json.load(reply)


for line in sys.stdin:
    try:
        answer = {"type": "ok", "value": invoke(json.loads(line))}
    except Exception as error:
        # It may have happened or not. Answer "fail" only if the store has certainly refused the call.
        answer = {"type": "info", "error": str(error)}
    print(json.dumps(answer), flush=True)
`;

const go = `// Makes the calls of the test. Each is one line of input, such as {"f": "write", "key": "k1", "value": 3}, and is answered by one line.
package main

import (
	"bufio"
	"bytes"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"time"
)

var client = http.Client{Timeout: 10 * time.Second}

// invoke makes one call, once, and returns its result. Replace this by a call of your client library.
func invoke(url string, call []byte) (result any, err error) {
	reply, err := client.Post(url, "application/json", bytes.NewReader(call))
	if err != nil {
		return nil, err
	}
	defer reply.Body.Close()
	if reply.StatusCode != http.StatusOK {
		return nil, fmt.Errorf("%s", reply.Status)
	}
	err = json.NewDecoder(reply.Body).Decode(&result)
	return result, err
}

func main() {
	answers := json.NewEncoder(os.Stdout)
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		result, err := invoke(os.Args[1], lines.Bytes())
		if err != nil {
			// It may have happened or not. Answer "fail" only if the store has certainly refused the call.
			answers.Encode(map[string]any{"type": "info", "error": err.Error()})
			continue
		}
		answers.Encode(map[string]any{"type": "ok", "value": result})
	}
}
`;

/** Without an entry: functions in the file of the store. */
export const clientPrograms = {
  javascript: undefined,
  python: { path: 'client.py', command: "['python3', `${folder}/client.py`, url]", text: python },
  go: {
    path: 'client.go',
    command: '[`${folder}/client`, url]',
    before: `// With --env sim, this file is loaded once more in the simulation.
if (process.env.FAULTLINE_SIMULATION === undefined)
  execFileSync('go', ['build', '-o', \`\${folder}/client\`, \`\${folder}/client.go\`]);
`,
    makes: ['client'],
    text: go,
  },
} as const satisfies Readonly<Record<string, ClientProgram | undefined>>;

export type ClientLanguage = keyof typeof clientPrograms;
