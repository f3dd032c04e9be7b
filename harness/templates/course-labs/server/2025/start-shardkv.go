package main

import (
	"bytes"
	"strconv"
	"sync/atomic"

	kvraft "6.5840/kvraft1"
	"6.5840/kvsrv1/rpc"
	"6.5840/labgob"
	"6.5840/labrpc"
	shardkv "6.5840/shardkv1"
	"6.5840/shardkv1/shardcfg"
	"6.5840/shardkv1/shardctrler"
	"6.5840/shardkv1/shardgrp"
	tester "6.5840/tester1"
)

func nameOf(group int, server int) string { return tester.ServerName(tester.Tgid(group), server) }

func startMember(group int) (objects []interface{}) {
	saved := tester.OpenPersister(data + "/" + strconv.Itoa(group))
	if group == 0 {
		for _, object := range kvraft.StartKVServer(ends[0], tester.GRP0, me, saved, snapshotAt) {
			objects = append(objects, object)
		}
		return objects
	}
	for _, object := range shardgrp.StartServerShardGrp(ends[group], tester.Tgid(group), me, saved, snapshotAt) {
		objects = append(objects, object)
	}
	return objects
}

// The lab's controller keeps the configuration on one server that never fails. Here it is your replicated store, whose members take
// turns until one leads.
var configuration = func() *labrpc.ClientEnd {
	var turn uint32
	return labrpc.EndWith(func(method string, arguments []byte) ([]byte, bool) {
		now := atomic.LoadUint32(&turn)
		body, ok := send("http://"+addresses[int(now)%len(addresses)]+"/0/"+method, arguments)
		var reply struct{ Err rpc.Err }
		if ok && labgob.NewDecoder(bytes.NewReader(body)).Decode(&reply) == nil && reply.Err != rpc.ErrWrongLeader {
			return body, true
		}
		atomic.CompareAndSwapUint32(&turn, now, now+1)
		return nil, false
	})
}()

func client() *tester.Clnt {
	allNames, allEnds := []string{names[0][0]}, []*labrpc.ClientEnd{configuration}
	for group := 1; group < groups; group++ {
		allNames, allEnds = append(allNames, names[group]...), append(allEnds, ends[group]...)
	}
	return tester.ClientTo(allNames, allEnds)
}

func openClerk() clerk {
	reader := client()
	return clerkOf(shardkv.MakeClerk(reader, shardctrler.MakeShardCtrler(reader)))
}

func begin() {
	first := shardcfg.MakeShardConfig()
	first.JoinBalance(map[tester.Tgid][]string{shardcfg.Gid1: names[shardcfg.Gid1]})
	shardctrler.MakeShardCtrler(client()).InitConfig(first)
	for group := int(shardcfg.Gid1) + 1; group < groups; group++ {
		join(group)
	}
}

func join(group int) {
	change(func(next *shardcfg.ShardConfig) bool {
		return next.JoinBalance(map[tester.Tgid][]string{tester.Tgid(group): names[group]})
	})
}

func leave(group int) {
	change(func(next *shardcfg.ShardConfig) bool { return next.LeaveBalance([]tester.Tgid{tester.Tgid(group)}) })
}

func change(edit func(*shardcfg.ShardConfig) bool) {
	controller := shardctrler.MakeShardCtrler(client())
	controller.InitController()
	if next := controller.Query().Copy(); edit(next) {
		controller.ChangeConfigTo(next)
	}
}
