// A register store whose reads rely on wall clocks. The primary stores all values. The other nodes forward writes to it, and
// answer reads from a cache while they hold a lease. A write waits until the leases on its key have expired, so the store is
// linearizable as long as all clocks agree. With -lease 0 it does not depend on clocks.
package main

import (
	"flag"
	"fmt"
	"io"
	"log"
	"net/http"
	"os"
	"strconv"
	"strings"
	"sync"
	"time"
)

var (
	client  = flag.String("client", "", "address for clients")
	peer    = flag.String("peer", "", "address for other nodes")
	primary = flag.String("primary", "", "peer address of the primary; empty on the primary itself")
	data    = flag.String("data", "", "data directory")
	lease   = flag.Duration("lease", 0, "duration of a read lease")
)

type register struct {
	sync.Mutex
	value   string
	expires int64 // wall-clock time in nanoseconds
}

var registers sync.Map

func registerOf(key string) *register {
	found, _ := registers.LoadOrStore(key, &register{})
	return found.(*register)
}

func must(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func recoverLog() *os.File {
	file, err := os.OpenFile(*data+"/log", os.O_RDWR|os.O_CREATE|os.O_APPEND, 0o644)
	must(err)
	content, err := io.ReadAll(file)
	must(err)
	// A power loss may tear the last records, so each one starts and ends with a delimiter.
	for _, line := range strings.Split(string(content), "\n") {
		if fields := strings.Split(line, " "); len(fields) == 3 && fields[2] == "." && !strings.Contains(line, "\x00") {
			registerOf(fields[0]).value = fields[1]
		}
	}
	directory, err := os.Open(*data)
	must(err)
	must(file.Sync())
	must(directory.Sync())
	return file
}

func servePrimary(file *os.File) http.HandlerFunc {
	return func(reply http.ResponseWriter, request *http.Request) {
		value, err := io.ReadAll(request.Body)
		if err != nil {
			http.Error(reply, err.Error(), http.StatusBadRequest)
			return
		}
		entry := registerOf(request.URL.Path)
		entry.Lock()
		defer entry.Unlock()
		if request.Method == http.MethodPut {
			if wait := time.Duration(entry.expires - time.Now().UnixNano()); wait > *lease {
				time.Sleep(*lease)
			} else {
				time.Sleep(wait)
			}
			_, err := fmt.Fprintf(file, "\n%s %s .", request.URL.Path, value)
			must(err)
			must(file.Sync())
			entry.value = string(value)
		} else if *lease > 0 {
			entry.expires = time.Now().Add(*lease).UnixNano()
			reply.Header().Set("Lease", strconv.FormatInt(entry.expires, 10))
		}
		io.WriteString(reply, entry.value)
	}
}

var toPrimary = http.Client{Timeout: time.Second}

func serveFollower(reply http.ResponseWriter, request *http.Request) {
	entry := registerOf(request.URL.Path)
	entry.Lock()
	value, isLeased := entry.value, time.Now().UnixNano() < entry.expires
	entry.Unlock()
	if request.Method == http.MethodGet && isLeased {
		io.WriteString(reply, value)
		return
	}
	value, expires, err := forward(request)
	if err != nil {
		http.Error(reply, err.Error(), http.StatusGatewayTimeout)
		return
	}
	entry.Lock()
	if expires > entry.expires {
		entry.value, entry.expires = value, expires
	}
	entry.Unlock()
	io.WriteString(reply, value)
}

func forward(request *http.Request) (value string, expires int64, err error) {
	body, err := io.ReadAll(request.Body)
	if err != nil {
		return "", 0, err
	}
	forwarded, err := http.NewRequest(request.Method, "http://"+*primary+request.URL.Path, strings.NewReader(string(body)))
	must(err)
	answer, err := toPrimary.Do(forwarded)
	if err != nil {
		return "", 0, err
	}
	defer answer.Body.Close()
	if answer.StatusCode != http.StatusOK {
		return "", 0, fmt.Errorf("the primary answered %s", answer.Status)
	}
	body, err = io.ReadAll(answer.Body)
	expires, _ = strconv.ParseInt(answer.Header.Get("Lease"), 10, 64)
	return string(body), expires, err
}

func main() {
	flag.Parse()
	handler := http.HandlerFunc(serveFollower)
	if *primary == "" {
		handler = servePrimary(recoverLog())
		// Leases from before a crash may still be valid.
		time.Sleep(*lease)
	}
	go func() { must(http.ListenAndServe(*peer, handler)) }()
	must(http.ListenAndServe(*client, handler))
}
