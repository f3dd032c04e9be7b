package shardkv

// RaftOf returns the Raft of a server, whose methods other servers call too.
func RaftOf(server *ShardKV) interface{} { return server.rf }
