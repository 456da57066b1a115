// The part that the drivers of the Go libraries share. README.md has the protocol.
package main

import (
	"bufio"
	"context"
	"encoding/base64"
	"errors"
	"fmt"
	"net"
	"strconv"
	"strings"
	"sync/atomic"
	"time"
)

type header struct {
	name  string
	value []byte
}

type outgoing struct {
	number, topic string
	key, value    []byte
	headers       []header
}

// Each library's file defines newProducer, newConsumer and kafkaCode.
type producer interface {
	send(outgoing) error
	begin() error
	end(commits bool) error
	close() error
}

type consumer interface {
	poll()
	commit() error
	fail()
	close() error
}

var (
	host      net.Conn
	ctx       = context.Background()
	hasFailed atomic.Bool // A send of the open transaction has failed.
)

const pollTimeout = 500 * time.Millisecond

func say(verb string, words ...any) {
	for _, word := range words {
		bytes, isBytes := word.([]byte)
		if !isBytes {
			bytes = []byte(fmt.Sprint(word))
		}
		if bytes == nil {
			verb += " -"
		} else {
			verb += " " + base64.StdEncoding.EncodeToString(bytes)
		}
	}
	fmt.Fprintln(host, verb)
}

func codeOf(err error) int {
	var network net.Error
	if code, isKnown := kafkaCode(err); isKnown {
		return code
	} else if errors.As(err, &network) && network.Timeout() {
		return 7
	}
	return 13
}

func report(number string, partition int, offset int64, err error) {
	if err != nil {
		hasFailed.Store(true)
		say("failed", number, codeOf(err), err)
	} else {
		say("acked", number, partition, offset)
	}
}

// The libraries' own examples log a consumer's errors and go on.
func log(err error) {
	if err != nil && !errors.Is(err, context.DeadlineExceeded) {
		println(err.Error())
	}
}

// A method removes the setting that it reads, so that the rest can be refused.
type settings map[string]string

func (all settings) take(name string) string {
	defer delete(all, name)
	return all[name]
}

func (all settings) number(name string, use func(int)) {
	if value, err := strconv.Atoi(strings.Replace(all.take(name), "all", "-1", 1)); err == nil {
		use(value)
	}
}

func (all settings) time(name string, use func(time.Duration)) {
	all.number(name, func(value int) { use(time.Duration(value) * time.Millisecond) })
}

func (all settings) servers() []string { return strings.Split(all.take("bootstrap.servers"), ",") }

func (all settings) refuseRest() error {
	for name := range all {
		return fmt.Errorf("logquake cannot pass %s to it", name)
	}
	return nil
}

func settingsOf(words [][]byte) settings {
	all := settings{}
	for at := 0; at < len(words); at += 2 {
		all[string(words[at])] = string(words[at+1])
	}
	return all
}

func outgoingOf(words [][]byte) outgoing {
	record := outgoing{number: string(words[0]), topic: string(words[1]), key: words[2], value: words[3]}
	for at := 4; at < len(words); at += 2 {
		record.headers = append(record.headers, header{string(words[at]), words[at+1]})
	}
	return record
}

func main() {
	var err error
	if host, err = net.Dial("tcp", "127.0.0.1:1"); err != nil {
		panic(err)
	}
	var sender producer
	var reader consumer
	for commands := bufio.NewReader(host); ; {
		line, _ := commands.ReadString('\n')
		texts := strings.Split(strings.TrimSuffix(line, "\n"), " ")
		words := make([][]byte, len(texts)-1)
		for at, text := range texts[1:] {
			if text != "-" {
				words[at], _ = base64.StdEncoding.DecodeString(text)
			}
		}
		var reply []any
		switch err = nil; texts[0] {
		case "producer":
			sender, err = newProducer(settingsOf(words))
		case "send":
			err = sender.send(outgoingOf(words))
		case "begin":
			hasFailed.Store(false)
			err = sender.begin()
		case "commit-transaction", "abort-transaction":
			err = sender.end(texts[0] == "commit-transaction")
		case "close-producer":
			err = sender.close()
		case "consumer":
			reader, err = newConsumer(strings.Split(string(words[0]), ","), settingsOf(words[1:]))
			if deliversSingleRecords {
				reply = []any{"single"}
			}
		case "poll":
			reader.poll()
		case "commit":
			err = reader.commit()
		case "fail":
			reader.fail()
		case "close-consumer":
			err = reader.close()
		}
		if err != nil {
			say("error", codeOf(err), err)
		} else {
			say("ok", reply...)
		}
	}
}
