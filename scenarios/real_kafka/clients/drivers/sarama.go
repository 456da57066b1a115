// Drives sarama's AsyncProducer and ConsumerGroup.
package main

import (
	"context"
	"errors"
	"time"

	"github.com/IBM/sarama"
)

const deliversSingleRecords = true

func kafkaCode(err error) (int, bool) {
	var code sarama.KError
	isKnown := errors.As(err, &code)
	return int(code), isKnown
}

func configOf(all settings) *sarama.Config {
	config := sarama.NewConfig()
	config.ClientID = all.take("client.id")
	all.time("request.timeout.ms", func(timeout time.Duration) { config.Net.ReadTimeout = timeout })
	return config
}

type saramaProducer struct {
	sarama.AsyncProducer
	drained chan struct{}
}

func newProducer(all settings) (producer, error) {
	config, servers := configOf(all), all.servers()
	config.Producer.Return.Successes = true
	all.number("acks", func(acks int) { config.Producer.RequiredAcks = sarama.RequiredAcks(acks) })
	all.number("retries", func(retries int) { config.Producer.Retry.Max = retries })
	all.time("linger.ms", func(linger time.Duration) { config.Producer.Flush.Frequency = linger })
	all.time("transaction.timeout.ms", func(timeout time.Duration) { config.Producer.Transaction.Timeout = timeout })
	config.Producer.Transaction.ID = all.take("transactional.id")
	if all.take("enable.idempotence") == "true" || config.Producer.Transaction.ID != "" {
		config.Producer.Idempotent, config.Net.MaxOpenRequests = true, 1
	}
	all.number("max.in.flight.requests.per.connection", func(most int) { config.Net.MaxOpenRequests = most })
	if err := all.refuseRest(); err != nil {
		return nil, err
	}
	library, err := sarama.NewAsyncProducer(servers, config)
	if err != nil {
		return nil, err
	}
	own := saramaProducer{library, make(chan struct{}, 2)}
	go func() {
		for stored := range library.Successes() {
			if config.Producer.RequiredAcks == sarama.NoResponse {
				stored.Offset = -1
			}
			report(stored.Metadata.(string), int(stored.Partition), stored.Offset, nil)
		}
		own.drained <- struct{}{}
	}()
	go func() {
		for failure := range library.Errors() {
			if number, isRecord := failure.Msg.Metadata.(string); isRecord {
				report(number, -1, -1, failure.Err)
			}
		}
		own.drained <- struct{}{}
	}()
	return own, nil
}

func encoderOf(bytes []byte) sarama.Encoder {
	if bytes == nil {
		return nil
	}
	return sarama.ByteEncoder(bytes)
}

func (own saramaProducer) send(record outgoing) error {
	message := &sarama.ProducerMessage{Topic: record.topic, Key: encoderOf(record.key), Value: encoderOf(record.value), Metadata: record.number}
	for _, each := range record.headers {
		message.Headers = append(message.Headers, sarama.RecordHeader{Key: []byte(each.name), Value: each.value})
	}
	own.Input() <- message
	return nil
}

func (own saramaProducer) begin() error { return own.BeginTxn() }

func (own saramaProducer) end(commits bool) error {
	if commits {
		return own.CommitTxn()
	}
	return own.AbortTxn()
}

func (own saramaProducer) close() error {
	own.AsyncClose()
	<-own.drained
	<-own.drained
	return nil
}

type delivery struct {
	*sarama.ConsumerMessage
	session sarama.ConsumerGroupSession
	done    chan error
}

type saramaConsumer struct {
	group      sarama.ConsumerGroup
	stop       context.CancelFunc
	deliveries chan delivery
	inHand     *delivery
}

func newConsumer(topics []string, all settings) (consumer, error) {
	config, servers, name := configOf(all), all.servers(), all.take("group.id")
	options := &config.Consumer
	if all.take("auto.offset.reset") == "earliest" {
		options.Offsets.Initial = sarama.OffsetOldest
	}
	if all.take("isolation.level") == "read_committed" {
		options.IsolationLevel = sarama.ReadCommitted
	}
	options.Offsets.AutoCommit.Enable = all.take("enable.auto.commit") != "false"
	all.time("auto.commit.interval.ms", func(interval time.Duration) { options.Offsets.AutoCommit.Interval = interval })
	all.time("session.timeout.ms", func(timeout time.Duration) { options.Group.Session.Timeout = timeout })
	all.time("heartbeat.interval.ms", func(interval time.Duration) { options.Group.Heartbeat.Interval = interval })
	all.time("max.poll.interval.ms", func(timeout time.Duration) { options.Group.Rebalance.Timeout = timeout })
	if err := all.refuseRest(); err != nil {
		return nil, err
	}
	group, err := sarama.NewConsumerGroup(servers, name, config)
	if err != nil {
		return nil, err
	}
	running, stop := context.WithCancel(ctx)
	own := &saramaConsumer{group: group, stop: stop, deliveries: make(chan delivery)}
	go func() {
		for running.Err() == nil {
			if err := group.Consume(running, topics, own); err != nil {
				log(err)
				time.Sleep(time.Second)
			}
		}
	}()
	return own, nil
}

func (*saramaConsumer) Setup(sarama.ConsumerGroupSession) error   { return nil }
func (*saramaConsumer) Cleanup(sarama.ConsumerGroupSession) error { return nil }

func (own *saramaConsumer) ConsumeClaim(session sarama.ConsumerGroupSession, claim sarama.ConsumerGroupClaim) error {
	for done := make(chan error); ; {
		select {
		case message, isOpen := <-claim.Messages():
			if !isOpen {
				return nil
			}
			select {
			case own.deliveries <- delivery{message, session, done}:
				if err := <-done; err != nil {
					return err
				}
			case <-session.Context().Done():
				return nil
			}
		case <-session.Context().Done():
			return nil
		}
	}
}

func (own *saramaConsumer) finishRecord() {
	if own.inHand != nil {
		own.inHand.session.MarkMessage(own.inHand.ConsumerMessage, "")
		own.inHand.done <- nil
		own.inHand = nil
	}
}

func (own *saramaConsumer) poll() {
	own.finishRecord()
	select {
	case next := <-own.deliveries:
		own.inHand = &next
		say("record", next.Topic, next.Partition, next.Offset, next.Key, next.Value)
	case <-time.After(pollTimeout):
	}
}

func (own *saramaConsumer) commit() error {
	own.inHand.session.MarkMessage(own.inHand.ConsumerMessage, "")
	own.inHand.session.Commit()
	return nil
}

func (own *saramaConsumer) fail() {
	own.inHand.done <- errors.New("the handler has failed")
	own.inHand = nil
}

func (own *saramaConsumer) close() error {
	own.finishRecord()
	own.stop()
	return own.group.Close()
}
