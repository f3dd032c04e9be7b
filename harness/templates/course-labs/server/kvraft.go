package main

// A server of your key-value store, or a client.

// Bytes of Raft's state from which on the store makes snapshots; -1 for none.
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
