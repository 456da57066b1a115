#include "booking.h"

#include "models/services/work.h"

namespace booking {
namespace {

using logquake::Status;
using logquake::services::Work;
using namespace std::chrono_literals;

// As it was first written: look whether the seat is free, and take it.
Status book_if_free(Work& work) {
  const auto taken = work.sql("select guest from bookings where seat = ?", {work.fields["seat"]});
  if (!taken) return taken.error();
  if (!taken->rows.empty()) return {};
  work.node().sleep_for(200ms);  // the payment
  const auto booked = work.sql("insert into bookings(seat, guest) values (?, ?)",
                               {work.fields["seat"], work.fields["guest"]});
  if (!booked) return booked.error();
  return work.send("booked", work.fields["seat"], work.fields);
}

// The seat's row decides, and the event is written with the booking.
Status book_once(Work& work) {
  if (auto begun = work.begin(); !begun) return begun;
  const auto won = work.sql("insert ignore into taken_seats values (?)", {work.fields["seat"]});
  if (!won) return won.error();
  if (won->affected_rows == 0) return {};
  work.node().sleep_for(200ms);
  const auto booked = work.sql("insert into bookings(seat, guest) values (?, ?)",
                               {work.fields["seat"], work.fields["guest"]});
  if (!booked) return booked.error();
  if (auto told = work.send_by_outbox("booked", work.fields["seat"], work.fields); !told)
    return told;
  return work.commit();
}

}  // namespace

logquake::scenario::OwnCode handlers() {
  return {.handlers = {{"book-if-free", book_if_free}, {"book-once", book_once}}};
}

}  // namespace booking
