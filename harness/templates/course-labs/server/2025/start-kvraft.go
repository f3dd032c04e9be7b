package main

import (
	kvraft "6.5840/kvraft1"
	"6.5840/labrpc"
	tester "6.5840/tester1"
)

func start(ends []*labrpc.ClientEnd, path string) (objects []interface{}) {
	for _, object := range kvraft.StartKVServer(ends, tester.GRP0, me, tester.OpenPersister(path), snapshotAt) {
		objects = append(objects, object)
	}
	return objects
}

func openClerk(ends []*labrpc.ClientEnd) clerk {
	var names []string
	for i := range ends {
		names = append(names, tester.ServerName(tester.GRP0, i))
	}
	return clerkOf(kvraft.MakeClerk(tester.ClientTo(names, ends), names))
}
