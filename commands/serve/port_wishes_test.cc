#include "commands/serve/port_wishes.h"

#include <gtest/gtest.h>

namespace logquake::scenario::port_wishes_test {
namespace {

using Ports = std::map<std::string, std::uint16_t>;

Result<Ports> ports_for(const std::vector<std::string>& wishes) {
  return wished_ports(wishes, {{{"broker-1"}, "kafka", 9092}, {{"broker-2"}, "kafka", 9092}});
}

TEST(PortWishes, CountUpFromTheFirstOfAProtocol) {
  EXPECT_EQ(ports_for({}).value(),
            (Ports{{"broker-1", 9092}, {"broker-2", 9093}, {"control", 8080}}));
  EXPECT_EQ(ports_for({"kafka=100", "free"}).value(),
            (Ports{{"broker-1", 100}, {"broker-2", 101}, {"control", 0}}));
  EXPECT_EQ(ports_for({"broker-1=7", "control=8"}).value(),
            (Ports{{"broker-1", 7}, {"broker-2", 9093}, {"control", 8}}));
}

TEST(PortWishes, SayWhatWasMeant) {
  EXPECT_EQ(ports_for({"kafak=1"}).error().message,
            "no listener \"kafak\"; did you mean \"kafka\"?");
  EXPECT_FALSE(ports_for({"kafka=70000"}).ok());
  EXPECT_FALSE(ports_for({"9092"}).ok());
}

}  // namespace
}  // namespace logquake::scenario::port_wishes_test
