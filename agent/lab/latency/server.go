// Answers /MICROS after it has computed for that much CPU time.
package main

import (
	"net/http"
	"os"
	"runtime"
	"strconv"
	"syscall"
	"time"
	"unsafe"
)

const clockThreadCPUTime = 3

func threadTime() time.Duration {
	var now syscall.Timespec
	syscall.RawSyscall(syscall.SYS_CLOCK_GETTIME, clockThreadCPUTime, uintptr(unsafe.Pointer(&now)), 0)
	return time.Duration(now.Nano())
}

// A goroutine may move to another thread, so each short step is timed on its own.
func step() time.Duration {
	runtime.LockOSThread()
	defer runtime.UnlockOSThread()
	start := threadTime()
	for threadTime()-start < 100*time.Microsecond {
	}
	return threadTime() - start
}

func main() {
	http.HandleFunc("/", func(_ http.ResponseWriter, request *http.Request) {
		micros, _ := strconv.Atoi(request.URL.Path[1:])
		for left := time.Duration(micros) * time.Microsecond; left > 0; {
			left -= step()
		}
	})
	panic(http.ListenAndServe("127.0.0.1:"+os.Getenv("PORT"), nil))
}
