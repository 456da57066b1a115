// POST /orders stores an order and publishes it to Kafka. Usage: shop dual-write|outbox
package main

import (
	"context"
	"database/sql"
	"encoding/json"
	"errors"
	"log"
	"net/http"
	"os"
	"time"

	_ "github.com/go-sql-driver/mysql"
	"github.com/twmb/franz-go/pkg/kgo"
)

type order struct {
	ID   int    `json:"id"`
	Item string `json:"item"`
}

type shop struct {
	db        *sql.DB
	kafka     *kgo.Client
	useOutbox bool
}

func (s shop) publish(event []byte) error {
	return s.kafka.ProduceSync(context.Background(), &kgo.Record{Topic: "orders", Value: event}).FirstErr()
}

func (s shop) place(o order) error {
	event, _ := json.Marshal(o)
	tx, err := s.db.Begin()
	if err != nil {
		return err
	}
	defer tx.Rollback()
	if _, err := tx.Exec("INSERT INTO orders VALUES (?, ?)", o.ID, o.Item); err != nil {
		return err
	}
	if s.useOutbox {
		if _, err := tx.Exec("INSERT INTO outbox (event) VALUES (?)", event); err != nil {
			return err
		}
		return tx.Commit()
	}
	if err := tx.Commit(); err != nil {
		return err
	}
	return s.publish(event) // BUG: a crash before this line leaves an order without its event
}

func (s shop) relayOutbox() error {
	for {
		var id int
		var event []byte
		err := s.db.QueryRow("SELECT id, event FROM outbox ORDER BY id LIMIT 1").Scan(&id, &event)
		if errors.Is(err, sql.ErrNoRows) {
			return nil
		} else if err != nil {
			return err
		}
		if err := s.publish(event); err != nil {
			return err
		}
		if _, err := s.db.Exec("DELETE FROM outbox WHERE id = ?", id); err != nil {
			return err
		}
	}
}

func (s shop) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	var o order
	if err := json.NewDecoder(r.Body).Decode(&o); err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
	} else if err := s.place(o); err != nil {
		http.Error(w, err.Error(), http.StatusServiceUnavailable)
	}
}

func main() {
	db, err := sql.Open("mysql", "app:example-password@tcp(database:3306)/shop?timeout=5s&readTimeout=5s")
	if err != nil {
		log.Fatal(err)
	}
	// If a partition has no leader when franz-go 1.16 first loads it, sends fail until the next periodic refresh.
	kafka, err := kgo.NewClient(kgo.SeedBrokers("kafka:9092"), kgo.MetadataMaxAge(30*time.Second))
	if err != nil {
		log.Fatal(err)
	}
	s := shop{db, kafka, len(os.Args) > 1 && os.Args[1] == "outbox"}
	if s.useOutbox {
		go func() {
			for range time.Tick(time.Second) {
				if err := s.relayOutbox(); err != nil {
					log.Print("relay failed: ", err)
				}
			}
		}()
	}
	http.Handle("/orders", s)
	log.Fatal(http.ListenAndServe(":8080", nil))
}
