package main

// A server of your key-value store, or a client.

// The size of Raft's state, in bytes, at which the store takes a snapshot; -1 for never.
const snapshotAt = 1000

func main() {
	ends := endsTo("kvraft")
	if isClerk {
		answerCalls(openClerk(ends))
		return
	}
	objects := start(ends, data+"/kvraft")
	serve("kvraft", objects...)
	go listen()
	serveClients(objects, nil)
}
