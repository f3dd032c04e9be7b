// Package labrpc has the parts of a lab's network that the adapter uses.
package labrpc

import (
	"bytes"

	"lab/labgob"
)

type reqMsg struct {
	svcMeth string
	args    []byte
	replyCh chan replyMsg
}

type replyMsg struct {
	ok    bool
	reply []byte
}

type ClientEnd struct {
	ch   chan reqMsg
	done chan struct{}
}

func (e *ClientEnd) Call(method string, arguments interface{}, reply interface{}) bool {
	var encoded bytes.Buffer
	if err := labgob.NewEncoder(&encoded).Encode(arguments); err != nil {
		panic(err)
	}
	request := reqMsg{method, encoded.Bytes(), make(chan replyMsg)}
	e.ch <- request
	answer := <-request.replyCh
	return answer.ok && labgob.NewDecoder(bytes.NewReader(answer.reply)).Decode(reply) == nil
}
