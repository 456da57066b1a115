// Drives franz-go's Client.
package main

import (
	"context"
	"errors"
	"time"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
)

const deliversSingleRecords = false

func kafkaCode(err error) (int, bool) {
	var known *kerr.Error
	if errors.As(err, &known) {
		return int(known.Code), true
	}
	return 7, errors.Is(err, kgo.ErrRecordTimeout) || errors.Is(err, context.Canceled)
}

type client struct {
	*kgo.Client
	options      []kgo.Opt
	hasAcks      bool
	endsWithPoll bool
	cancelAfter  time.Duration
}

func (own *client) add(isWanted bool, more ...kgo.Opt) {
	if isWanted {
		own.options = append(own.options, more...)
	}
}

func (own *client) open(all settings) (err error) {
	own.add(true, kgo.SeedBrokers(all.servers()...), kgo.ClientID(all.take("client.id")))
	if err = all.refuseRest(); err == nil {
		own.Client, err = kgo.NewClient(own.options...)
	}
	return err
}

func newProducer(all settings) (producer, error) {
	acks, id := all.take("acks"), all.take("transactional.id")
	own := &client{hasAcks: acks != "0"}
	own.add(acks == "0", kgo.RequiredAcks(kgo.NoAck()))
	own.add(acks == "1", kgo.RequiredAcks(kgo.LeaderAck()))
	own.add(all.take("enable.idempotence") == "false" || acks == "0" || acks == "1", kgo.DisableIdempotentWrite())
	own.add(id != "", kgo.TransactionalID(id))
	all.number("retries", func(retries int) { own.add(true, kgo.RecordRetries(retries)) })
	all.time("linger.ms", func(linger time.Duration) { own.add(true, kgo.ProducerLinger(linger)) })
	all.time("delivery.timeout.ms", func(timeout time.Duration) { own.add(true, kgo.RecordDeliveryTimeout(timeout)) })
	all.time("context.cancel.ms", func(after time.Duration) { own.cancelAfter = after })
	all.time("transaction.timeout.ms", func(timeout time.Duration) { own.add(true, kgo.TransactionTimeout(timeout)) })
	return own, own.open(all)
}

func (own *client) send(record outgoing) error {
	message := &kgo.Record{Topic: record.topic, Key: record.key, Value: record.value}
	for _, each := range record.headers {
		message.Headers = append(message.Headers, kgo.RecordHeader{Key: each.name, Value: each.value})
	}
	sendContext := ctx
	if own.cancelAfter > 0 {
		cancellable, cancel := context.WithCancel(ctx)
		time.AfterFunc(own.cancelAfter, cancel)
		sendContext = cancellable
	}
	own.Produce(sendContext, message, func(stored *kgo.Record, err error) {
		if !own.hasAcks {
			stored.Offset = -1
		}
		report(record.number, int(stored.Partition), stored.Offset, err)
	})
	return nil
}

func (own *client) begin() error { return own.BeginTransaction() }

func (own *client) end(commits bool) error {
	if !commits {
		return errors.Join(own.AbortBufferedRecords(ctx), own.EndTransaction(ctx, kgo.TryAbort))
	}
	if err := own.Flush(ctx); err != nil || hasFailed.Load() {
		return errors.Join(err, errors.New("a send has failed"))
	}
	return own.EndTransaction(ctx, kgo.TryCommit)
}

func (own *client) close() error {
	limited, cancel := context.WithTimeout(ctx, 30*time.Second)
	defer cancel()
	defer own.Close()
	if own.endsWithPoll { // An application's loop ends with a cancelled poll, which marks the last one as processed.
		cancel()
		own.PollFetches(limited)
		return nil
	}
	return own.Flush(limited)
}

func newConsumer(topics []string, all settings) (consumer, error) {
	own := &client{endsWithPoll: true, options: []kgo.Opt{kgo.ConsumeTopics(topics...), kgo.ConsumerGroup(all.take("group.id"))}}
	own.add(all.take("auto.offset.reset") == "latest", kgo.ConsumeResetOffset(kgo.NewOffset().AtEnd()))
	own.add(all.take("enable.auto.commit") == "false", kgo.DisableAutoCommit())
	own.add(all.take("isolation.level") == "read_committed", kgo.FetchIsolationLevel(kgo.ReadCommitted()))
	all.time("auto.commit.interval.ms", func(interval time.Duration) { own.add(true, kgo.AutoCommitInterval(interval)) })
	all.time("session.timeout.ms", func(timeout time.Duration) { own.add(true, kgo.SessionTimeout(timeout)) })
	all.time("heartbeat.interval.ms", func(interval time.Duration) { own.add(true, kgo.HeartbeatInterval(interval)) })
	all.time("max.poll.interval.ms", func(timeout time.Duration) { own.add(true, kgo.RebalanceTimeout(timeout)) })
	return own, own.open(all)
}

func (own *client) poll() {
	limited, cancel := context.WithTimeout(ctx, pollTimeout)
	defer cancel()
	fetches := own.PollFetches(limited)
	log(fetches.Err())
	fetches.EachRecord(func(each *kgo.Record) { say("record", each.Topic, each.Partition, each.Offset, each.Key, each.Value) })
}

func (own *client) fail()         { own.endsWithPoll = false }
func (own *client) commit() error { return own.CommitUncommittedOffsets(ctx) }
