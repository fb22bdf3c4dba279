// A program for runtimes.sh that keeps 64 goroutines busy.
package main

func main() {
	for i := 0; i < 64; i++ {
		go func() {
			for {
			}
		}()
	}
	select {}
}
