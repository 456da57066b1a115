// The three workloads for sarama, from 1.40 on.
package main

import (
	"context"
	"fmt"
	"log"
	"math/rand"
	"os"
	"os/signal"
	"strings"
	"sync"
	"syscall"
	"time"

	"github.com/IBM/sarama"
)

var (
	name    = os.Getenv("NAME")
	brokers = []string{"localhost:9092", "localhost:9093", "localhost:9094"}
	started = time.Now().UnixMilli() % 10_000_000
	sends   = 0
)

func main() {
	if os.Getenv("DEBUG") != "" {
		sarama.Logger = log.New(os.Stderr, "", 0)
	}
	running, _ := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	for running.Err() == nil {
		switch os.Getenv("ROLE") {
		case "producer":
			produce(running)
		case "consumer":
			consume(running, nil)
		default:
			output := newProducer(true)
			consume(running, output)
			output.close()
		}
	}
}

func report(words ...any) {
	fmt.Println("client:", strings.Join(strings.Fields(fmt.Sprintln(words...)), " "))
}

func exitOn(err error, verb string) {
	if err != nil {
		report(verb, err)
		os.Exit(1)
	}
}

func nextID() string {
	sends++
	return fmt.Sprintf("%s.%d.%d", name, started, sends)
}

func newConfig() *sarama.Config {
	config := sarama.NewConfig()
	config.ClientID = name
	config.Version = sarama.V2_8_0_0
	config.Net.DialTimeout = 5 * time.Second
	return config
}

type producer struct {
	sarama.AsyncProducer
	results sync.WaitGroup
}

func newProducer(transactional bool) *producer {
	config := newConfig()
	config.Net.MaxOpenRequests = 1
	config.Net.ReadTimeout = 5 * time.Second
	config.Producer.Timeout = 4 * time.Second
	config.Producer.Idempotent = true
	config.Producer.RequiredAcks = sarama.WaitForAll
	config.Producer.Retry.Max = 1200 // two minutes at the default back-off
	config.Producer.Return.Successes = true
	config.Producer.Partitioner = sarama.NewManualPartitioner
	config.Producer.MaxMessageBytes = 16384
	config.Producer.Flush.Frequency, _ = time.ParseDuration(os.Getenv("LINGER_MS") + "ms")
	config.Metadata.Retry.Max = 480
	exitOn(config.Producer.Compression.UnmarshalText([]byte(os.Getenv("COMPRESSION"))), "error")
	if transactional {
		config.Producer.Transaction.ID = name
		config.Producer.Transaction.Retry.Max = 1200
	}
	client, err := sarama.NewAsyncProducer(brokers, config)
	exitOn(err, "error")
	p := &producer{AsyncProducer: client}
	p.results.Add(2)
	go func() {
		defer p.results.Done()
		for stored := range client.Successes() {
			report("acked", stored.Metadata, fmt.Sprint("out-", stored.Partition), stored.Offset)
		}
	}()
	go func() {
		defer p.results.Done()
		for failure := range client.Errors() {
			report("failed", failure.Msg.Metadata, failure.Err)
		}
	}()
	return p
}

func (p *producer) send(id string, partition int32, padding []byte) {
	value := sarama.ByteEncoder(append([]byte(id+" "), padding...))
	p.Input() <- &sarama.ProducerMessage{Topic: "out", Partition: partition, Value: value, Metadata: id}
}

func (p *producer) close() {
	p.AsyncClose()
	p.results.Wait()
	report("closed")
}

// copy runs one transaction, and returns false if it aborted that on purpose.
func (p *producer) copy(record *sarama.ConsumerMessage) bool {
	// After an error, the next process aborts the transaction and starts at the committed offsets.
	check := func(err error) {
		if p.TxnStatus()&sarama.ProducerTxnFlagFatalError != 0 {
			exitOn(err, "fatal")
		}
		exitOn(err, "error")
	}
	report("begin")
	check(p.BeginTxn())
	id := nextID()
	report("copy", id, fmt.Sprint("in-", record.Partition), record.Offset)
	p.send(id, record.Partition, nil)
	check(p.AddMessageToTxn(record, "group", nil))
	if rand.Intn(8) == 0 {
		check(p.AbortTxn())
		report("aborted")
		return false
	}
	report("committing")
	check(p.CommitTxn())
	report("committed")
	return true
}

func produce(running context.Context) {
	p := newProducer(false)
	for running.Err() == nil {
		count, noise := 1+rand.Intn(3), false
		if rand.Intn(25) == 0 {
			count, noise = 60, rand.Intn(2) == 0
		}
		for ; count > 0; count-- {
			padding := make([]byte, 1000)
			if noise {
				rand.Read(padding)
			}
			id := nextID()
			report("send", id)
			p.send(id, rand.Int31n(3), padding)
		}
		if rand.Intn(200) == 0 {
			break
		}
		time.Sleep(time.Duration(rand.Intn(200)) * time.Millisecond)
	}
	p.close()
}

func consume(running context.Context, output *producer) {
	config := newConfig()
	config.Net.ReadTimeout = 15 * time.Second // a JoinGroup may wait for another member's session
	config.Consumer.IsolationLevel = sarama.ReadCommitted
	config.Consumer.Group.Session.Timeout = 6 * time.Second
	config.Consumer.Group.Heartbeat.Interval = time.Second
	config.Consumer.Offsets.AutoCommit.Enable = os.Getenv("COMMIT") == "auto"
	if os.Getenv("RESET") == "earliest" {
		config.Consumer.Offsets.Initial = sarama.OffsetOldest
	}
	if os.Getenv("ASSIGNOR") != "range" {
		config.Consumer.Group.Rebalance.GroupStrategies = []sarama.BalanceStrategy{sarama.NewBalanceStrategySticky()}
	}
	report("subscribed", "group", "in")
	if config.Consumer.Offsets.AutoCommit.Enable {
		report("autocommits")
	}
	group, err := sarama.NewConsumerGroup(brokers, "group", config)
	exitOn(err, "error")
	for running.Err() == nil {
		if err := group.Consume(running, []string{"in"}, &handler{group: group, output: output}); err != nil {
			report("error", err)
			time.Sleep(200 * time.Millisecond)
		}
	}
	exitOn(group.Close(), "error")
}

type handler struct {
	group  sarama.ConsumerGroup
	output *producer // nil unless it copies
	lock   sync.Mutex
}

func (*handler) Setup(session sarama.ConsumerGroupSession) error {
	for _, partition := range session.Claims()["in"] {
		report("assigned", fmt.Sprint("in-", partition))
	}
	return nil
}

func (*handler) Cleanup(session sarama.ConsumerGroupSession) error {
	for _, partition := range session.Claims()["in"] {
		report("revoked", fmt.Sprint("in-", partition))
	}
	return nil
}

func (h *handler) ConsumeClaim(session sarama.ConsumerGroupSession, claim sarama.ConsumerGroupClaim) error {
	for {
		select {
		case <-session.Context().Done():
			return nil
		case record, open := <-claim.Messages():
			if !open {
				return nil
			}
			h.handle(session, record)
		case <-time.After(5 * time.Second):
			if h.output == nil && os.Getenv("COMMIT") == "sync" {
				session.Commit() // for the last records
			}
		}
	}
}

func (h *handler) handle(session sarama.ConsumerGroupSession, record *sarama.ConsumerMessage) {
	h.lock.Lock()
	defer h.lock.Unlock()
	id, _, _ := strings.Cut(string(record.Value), " ")
	report("record", id, fmt.Sprint("in-", record.Partition), record.Offset)
	if h.output != nil {
		for !h.output.copy(record) {
		}
		return
	}
	session.MarkMessage(record, "")
	// Not after every record: a commit waits behind the fetch on its connection.
	if os.Getenv("COMMIT") == "sync" && rand.Intn(20) == 0 {
		session.Commit() // it returns no result to report
	}
	if os.Getenv("EXTRA") == "pause" && rand.Intn(20) == 0 {
		h.group.PauseAll()
		time.Sleep(time.Duration(rand.Intn(500)) * time.Millisecond)
		h.group.ResumeAll()
	}
}
