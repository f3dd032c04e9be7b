package tester

import "6.5840/labrpc"

// ClientTo returns a client that reaches the named servers through these endpoints.
func ClientTo(names []string, ends []*labrpc.ClientEnd) *Clnt {
	client := &Clnt{ends: map[string]end{}}
	for i, name := range names {
		client.ends[name] = end{name, ends[i]}
	}
	return client
}
