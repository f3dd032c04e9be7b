// Answers each line of input with the wall clock in milliseconds, while other goroutines read the clock and collect garbage.
package main

import (
	"bufio"
	"fmt"
	"os"
	"runtime"
	"time"
)

func main() {
	for i := 0; i < 4; i++ {
		go func() {
			for {
				for start := time.Now(); time.Since(start) < time.Millisecond; {
				}
				runtime.GC()
				time.Sleep(10 * time.Millisecond)
			}
		}()
	}
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		fmt.Println(time.Now().UnixMilli())
	}
}
