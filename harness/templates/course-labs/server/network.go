package main

// RPCs between servers, over HTTP instead of the lab's simulated network.

import (
	"bytes"
	"io"
	"log"
	"math/rand"
	"net/http"
	"os"
	"reflect"
	"strconv"
	"sync/atomic"
	"time"

	"6.5840/labgob"
	"6.5840/labrpc"
)

// A call without a reply after this time has failed, like one that the lab's network lost.
const replyLimit = 2 * time.Second

var network = http.Client{Timeout: replyLimit, Transport: &http.Transport{MaxIdleConnsPerHost: 100}}

// The command line: this server's index, its client address, a data directory, and the addresses of all servers.
var me, _ = strconv.Atoi(os.Args[1])
var clientAddress, data, addresses = os.Args[2], os.Args[3], os.Args[4:]

// endsTo returns one RPC endpoint for each member of a group.
func endsTo(group string) (ends []*labrpc.ClientEnd) {
	for _, address := range addresses {
		url := "http://" + address + "/" + group + "/"
		ends = append(ends, labrpc.EndWith(func(method string, arguments []byte) ([]byte, bool) {
			return send(url+method, arguments)
		}))
	}
	return ends
}

func send(url string, arguments []byte) ([]byte, bool) {
	reply, err := network.Post(url, "application/octet-stream", bytes.NewReader(arguments))
	if err == nil {
		defer reply.Body.Close()
		if body, err := io.ReadAll(reply.Body); err == nil && reply.StatusCode == http.StatusOK {
			return body, true
		}
	}
	// As in the lab: clients may try the next server at once.
	time.Sleep(50 * time.Millisecond)
	return nil, false
}

// serve lets the other servers call the methods of these objects, such as Raft.AppendEntries.
func serve(group string, objects ...interface{}) {
	for _, object := range objects {
		value := reflect.ValueOf(object)
		for i := 0; i < value.NumMethod(); i++ {
			method := value.Method(i)
			kind := method.Type()
			if kind.NumIn() == 2 && kind.NumOut() == 0 && kind.In(1).Kind() == reflect.Ptr {
				name := reflect.Indirect(value).Type().Name() + "." + value.Type().Method(i).Name
				http.HandleFunc("/"+group+"/"+name, func(w http.ResponseWriter, r *http.Request) { reply(w, r, method) })
			}
		}
	}
}

func listen() { log.Fatal(http.ListenAndServe(addresses[me], nil)) }

// While it is true, a tenth of the calls and a tenth of the replies are lost.
var isUnreliable atomic.Value

func loses() bool { return isUnreliable.Load() == true && rand.Intn(10) == 0 }

func reply(w http.ResponseWriter, r *http.Request, method reflect.Value) {
	if loses() {
		http.Error(w, "call lost", http.StatusServiceUnavailable)
		return
	}
	arguments, result := reflect.New(method.Type().In(0)), reflect.New(method.Type().In(1).Elem())
	if err := labgob.NewDecoder(r.Body).Decode(arguments.Interface()); err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	orCrash(func() { method.Call([]reflect.Value{arguments.Elem(), result}) })
	var body bytes.Buffer
	if err := labgob.NewEncoder(&body).Encode(result.Interface()); err != nil {
		panic(err)
	}
	if loses() {
		http.Error(w, "reply lost", http.StatusServiceUnavailable)
		return
	}
	w.Write(body.Bytes())
}

// orCrash runs your code. A panic crashes the process, whereas net/http would recover from it.
func orCrash(run func()) {
	done := make(chan struct{})
	go func() {
		run()
		close(done)
	}()
	<-done
}
