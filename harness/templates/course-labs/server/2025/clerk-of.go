package main

import (
	"errors"

	"6.5840/kvsrv1/rpc"
)

// A call reads the value and puts the next one, unless another client was faster.
func clerkOf(ck interface {
	Get(key string) (string, rpc.Tversion, rpc.Err)
	Put(key string, value string, version rpc.Tversion) rpc.Err
}) clerk {
	return func(c call) (interface{}, error) {
		for {
			now, version, err := ck.Get(c.Key)
			if err == rpc.ErrNoKey {
				now, version = "", 0
			}
			next, result := apply(now, c)
			if next == now {
				return result, nil
			}
			switch err := ck.Put(c.Key, next, version); err {
			case rpc.OK:
				return result, nil
			case rpc.ErrVersion:
			default:
				return nil, errors.New(string(err))
			}
		}
	}
}
