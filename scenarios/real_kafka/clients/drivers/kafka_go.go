// Drives kafka-go's asynchronous Writer and its Reader.
package main

import (
	"errors"
	"time"

	"github.com/segmentio/kafka-go"
)

const deliversSingleRecords = true

var errNoTransactions = errors.New("the Writer has no transactions")

func kafkaCode(err error) (int, bool) {
	var code kafka.Error
	isKnown := errors.As(err, &code)
	return int(code), isKnown
}

type writer struct{ *kafka.Writer }

func newProducer(all settings) (producer, error) {
	own := &kafka.Writer{Addr: kafka.TCP(all.servers()...), Async: true}
	own.Transport = &kafka.Transport{ClientID: all.take("client.id"), DialTimeout: 3 * time.Second}
	own.Completion = func(messages []kafka.Message, err error) {
		for _, each := range messages {
			if own.RequiredAcks == kafka.RequireNone {
				each.Partition, each.Offset = -1, -1
			}
			report(each.WriterData.(string), each.Partition, each.Offset, err)
		}
	}
	all.number("acks", func(acks int) { own.RequiredAcks = kafka.RequiredAcks(acks) })
	all.number("retries", func(retries int) { own.MaxAttempts = retries + 1 })
	all.time("linger.ms", func(linger time.Duration) { own.BatchTimeout = linger })
	all.time("request.timeout.ms", func(timeout time.Duration) { own.ReadTimeout, own.WriteTimeout = timeout, timeout })
	if name := all.take("partitioner.class"); name == "fnv1a_random" {
		own.Balancer = &kafka.Hash{}
	} else if name == "murmur2_random" {
		own.Balancer = kafka.Murmur2Balancer{}
	} else if name == "consistent_random" {
		own.Balancer = kafka.CRC32Balancer{}
	}
	return writer{own}, all.refuseRest()
}

func (own writer) send(record outgoing) error {
	message := kafka.Message{Topic: record.topic, Key: record.key, Value: record.value, WriterData: record.number}
	for _, each := range record.headers {
		message.Headers = append(message.Headers, kafka.Header{Key: each.name, Value: each.value})
	}
	return own.WriteMessages(ctx, message)
}

func (writer) begin() error     { return errNoTransactions }
func (writer) end(bool) error   { return errNoTransactions }
func (own writer) close() error { return own.Close() }

// A deadline would also cancel the commit inside ReadMessage, so a read outlasts a poll.
type reader struct {
	*kafka.Reader
	read    func() (kafka.Message, error)
	pending chan *kafka.Message
	inHand  kafka.Message
}

func newConsumer(topics []string, all settings) (consumer, error) {
	config := kafka.ReaderConfig{Brokers: all.servers(), GroupTopics: topics, GroupID: all.take("group.id")}
	config.Dialer = &kafka.Dialer{ClientID: all.take("client.id"), Timeout: 10 * time.Second, DualStack: true}
	if all.take("auto.offset.reset") == "latest" {
		config.StartOffset = kafka.LastOffset
	}
	if all.take("isolation.level") == "read_committed" {
		config.IsolationLevel = kafka.ReadCommitted
	}
	all.time("auto.commit.interval.ms", func(interval time.Duration) { config.CommitInterval = interval })
	all.time("session.timeout.ms", func(timeout time.Duration) { config.SessionTimeout = timeout })
	all.time("heartbeat.interval.ms", func(interval time.Duration) { config.HeartbeatInterval = interval })
	all.time("max.poll.interval.ms", func(timeout time.Duration) { config.RebalanceTimeout = timeout })
	own := &reader{Reader: kafka.NewReader(config)}
	own.read = func() (kafka.Message, error) { return own.ReadMessage(ctx) }
	if all.take("enable.auto.commit") == "false" {
		own.read = func() (kafka.Message, error) { return own.FetchMessage(ctx) }
	}
	return own, all.refuseRest()
}

func (own *reader) poll() {
	if own.pending == nil {
		own.pending = make(chan *kafka.Message, 1)
		go func(result chan *kafka.Message) {
			message, err := own.read()
			if log(err); err != nil {
				result <- nil
			} else {
				result <- &message
			}
		}(own.pending)
	}
	select {
	case next := <-own.pending:
		if own.pending = nil; next != nil {
			own.inHand = *next
			say("record", next.Topic, next.Partition, next.Offset, next.Key, next.Value)
		}
	case <-time.After(pollTimeout):
	}
}

func (own *reader) commit() error { return own.CommitMessages(ctx, own.inHand) }
func (*reader) fail()             {}
func (own *reader) close() error  { return own.Close() }
