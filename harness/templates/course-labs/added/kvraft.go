package kvraft

// RaftOf returns the Raft of a server, whose methods other servers call too.
func RaftOf(server *KVServer) interface{} { return server.rf }
