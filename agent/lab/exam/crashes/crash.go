// Fails in the way that its argument names.
package main

import (
	"log"
	"log/slog"
	"os"
)

func main() {
	log.Print("starting")
	switch os.Args[1] {
	case "panic":
		var routes map[string]int
		routes["/"] = 1
	case "deadlock":
		never := make(chan int)
		for i := 0; i < 100; i++ {
			go func() { <-never }()
		}
		<-never
	case "json":
		logger := slog.New(slog.NewJSONHandler(os.Stdout, nil))
		_, err := os.ReadFile("/etc/shop/config.yaml")
		logger.Error("loading the configuration", "err", err)
		for _, part := range []string{"http", "grpc", "metrics", "tracing", "cache", "queue", "leases", "pool", "timers"} {
			logger.Info("stopped " + part)
		}
		os.Exit(1)
	case "files":
		var files []*os.File
		for {
			file, err := os.Open("/etc/passwd")
			if err != nil {
				log.Fatal(err)
			}
			files = append(files, file)
		}
	}
}
