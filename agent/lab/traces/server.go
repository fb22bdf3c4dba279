// Answers like server.js. With the key "stuck", it leaves KEEP goroutines that wait for ever.
package main

import (
	"bytes"
	"net/http"
	"os"
	"strconv"
	"sync"
)

func objects(kib string) (list [][]byte) {
	for n, _ := strconv.Atoi(kib); n > 0; n-- {
		list = append(list, bytes.Repeat([]byte{1}, 1024))
	}
	return list
}

func main() {
	var kept sync.Map
	http.HandleFunc("/{key}/{keep}/{garbage}", func(_ http.ResponseWriter, r *http.Request) {
		kept.Store("last", objects(r.PathValue("garbage")))
		kept.Store(r.PathValue("key"), objects(r.PathValue("keep")))
	})
	http.HandleFunc("/stuck/{keep}/{garbage}", func(_ http.ResponseWriter, r *http.Request) {
		kept.Store("last", objects(r.PathValue("garbage")))
		for _, result := range objects(r.PathValue("keep")) {
			go func() { make(chan []byte) <- result }()
		}
	})
	panic(http.ListenAndServe("127.0.0.1:"+os.Getenv("PORT"), nil))
}
