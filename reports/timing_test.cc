#include "reports/timing.h"

#include <gtest/gtest.h>

namespace logquake::report::timing_test {
namespace {

Duration unavailable_in(const TimingMeter& meter) {
  return unavailable_time(meter.timing("a", "b").stalls);
}

TEST(Latencies, RoundUpByAtMostATenth) {
  for (Duration exact = 10us; exact < 10h; exact += exact / 37) {
    Latencies one;
    one.add(exact);
    EXPECT_GE(*one.percentile(50), exact);
    EXPECT_LE(*one.percentile(50), exact + exact / 10);
  }
}

TEST(Latencies, HaveThePercentilesOfAllTheirSamples) {
  Latencies all;
  EXPECT_FALSE(all.percentile(50));
  all.add(9s);
  all.add(3s);
  Latencies fast;
  for (int each = 0; each < 98; ++each) fast.add(2ms);
  all.add(fast);

  EXPECT_EQ(all.percentile(98), 2ms);
  EXPECT_EQ(all.percentile(99), 3s);
  EXPECT_EQ(all.percentile(100), 9s);
}

TEST(TimingMeter, CountsNeitherIdleTimeNorABacklogThatMoves) {
  TimingMeter meter;
  for (int second = 1; second <= 20; ++second) meter.succeeded(Instant(0s), Instant(second * 1s));
  meter.succeeded(Instant(100s), Instant(101s));

  EXPECT_EQ(unavailable_in(meter), 0s);
  EXPECT_EQ(meter.timing("a", "b").latency.percentile(100), 20s);
}

TEST(TimingMeter, CountsStalledLanesOnceWhileAnotherWorks) {
  TimingMeter meter;
  for (int second = 1; second <= 8; ++second)
    meter.succeeded(Instant(second * 1s), Instant(second * 1s));
  meter.succeeded(Instant(2s), Instant(8s), 1);
  meter.waited(Instant(5s), Instant(9s), 2);

  EXPECT_EQ(unavailable_in(meter), 7s);
}

TEST(TimingMeter, CountsQuickFailuresUntilTheNextSuccess) {
  TimingMeter meter;
  for (int second = 3; second <= 7; ++second)
    meter.failed(Instant(second * 1s), Instant(second * 1s));
  EXPECT_EQ(unavailable_in(meter), 4s);

  meter.succeeded(Instant(8s), Instant(8s));
  EXPECT_EQ(unavailable_in(meter), 5s);
}

TEST(TimingMeter, TakesAPollIntervalForLatency) {
  TimingMeter meter(TimingMeter::Of::flow);
  meter.succeeded(Instant(0s), Instant(5s));
  meter.succeeded(Instant(6s), Instant(17s));

  EXPECT_EQ(unavailable_in(meter), 11s);
}

}  // namespace
}  // namespace logquake::report::timing_test
