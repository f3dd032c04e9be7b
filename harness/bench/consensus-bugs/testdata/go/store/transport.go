package main

import (
	"bufio"
	"encoding/json"
	"io"
	"net"
	"time"
)

const (
	dialTimeout  = time.Second
	redialDelay  = 100 * time.Millisecond
	writeTimeout = 5 * time.Second
	queueLength  = 1024
)

// transport sends JSON lines over one connection per peer. It drops messages
// that it cannot deliver.
type transport map[string]chan Message

func newTransport(addresses map[string]string) transport {
	t := transport{}
	for name, address := range addresses {
		t[name] = make(chan Message, queueLength)
		go sendLoop(address, t[name])
	}
	return t
}

func (t transport) send(m Message) {
	select {
	case t[m.To.name()] <- m:
	default:
	}
}

func sendLoop(address string, queue chan Message) {
	for first := range queue {
		if conn, err := net.DialTimeout("tcp", address, dialTimeout); err == nil {
			stream(conn, first, queue)
			continue
		}
		time.Sleep(redialDelay)
		for len(queue) > 0 {
			<-queue
		}
	}
}

// stream writes messages until the connection fails.
func stream(conn net.Conn, m Message, queue chan Message) {
	defer conn.Close()
	closed := make(chan struct{})
	go func() {
		io.Copy(io.Discard, conn)
		close(closed)
	}()
	writer := bufio.NewWriter(conn)
	encoder := json.NewEncoder(writer)
	for {
		conn.SetWriteDeadline(time.Now().Add(writeTimeout))
		if encoder.Encode(m) != nil || len(queue) == 0 && writer.Flush() != nil {
			return
		}
		select {
		case m = <-queue:
		case <-closed:
			return
		}
	}
}

func acceptPeers(listener net.Listener, deliver func(Message)) {
	for {
		conn := must(listener.Accept())
		go func() {
			defer conn.Close()
			for decoder := json.NewDecoder(conn); ; {
				var m Message
				if decoder.Decode(&m) != nil {
					return
				}
				deliver(m)
			}
		}()
	}
}
