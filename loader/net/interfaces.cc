#include "loader/net/interfaces.h"

#include <linux/rtnetlink.h>
#include <net/if.h>
#include <sys/ioctl.h>
#include <sys/socket.h>

#include <algorithm>
#include <array>
#include <bit>
#include <cerrno>
#include <cstdint>
#include <cstring>
#include <memory>
#include <string>
#include <string_view>

#include "loader/base/text.h"
#include "loader/net/datagram_socket.h"

namespace logquake::loader {
namespace {

struct Interface {
  std::array<char, IFNAMSIZ> name;
  int index;
  unsigned short flags;
  std::uint32_t address;
};

constexpr int prefix_bits = 8;

std::array<Interface, 2> interfaces() {
  return {{{{"lo"}, 1, IFF_UP | IFF_RUNNING | IFF_LOOPBACK, loopback_address},
           {{"eth0"}, 2, IFF_UP | IFF_RUNNING, own_address()}}};
}

sockaddr generic_address(std::uint32_t address) {
  return std::bit_cast<sockaddr>(to_sockaddr({address, 0}));
}

long list_interfaces(ifconf& list) {
  std::string entries;
  for (const auto& interface : interfaces()) {
    ifreq entry{};
    std::ranges::copy(interface.name, entry.ifr_name);
    entry.ifr_addr = generic_address(interface.address);
    entries += bytes_of(entry);
  }
  list.ifc_len =
      static_cast<int>(list.ifc_buf ? entries.copy(list.ifc_buf, list.ifc_len) : entries.size());
  return 0;
}

long describe_interface(const Interface& interface, unsigned request, ifreq& entry) {
  switch (request) {
    case SIOCGIFINDEX:
      entry.ifr_ifindex = interface.index;
      return 0;
    case SIOCGIFFLAGS:
      entry.ifr_flags = interface.flags;
      return 0;
    case SIOCGIFMTU:
      entry.ifr_mtu = 1500;
      return 0;
    case SIOCGIFADDR:
      entry.ifr_addr = generic_address(interface.address);
      return 0;
    case SIOCGIFNETMASK:
      entry.ifr_addr = generic_address(~0U << (32 - prefix_bits));
      return 0;
    case SIOCGIFHWADDR:
      entry.ifr_hwaddr = {};
      return 0;
    default:
      return -EINVAL;
  }
}

// Source: rtnetlink(7).
class NetlinkSocket final : public DatagramSocket {
 public:
  NetlinkSocket() : DatagramSocket(AF_NETLINK) {}

  long write(std::string_view bytes, int /*flags*/) override {
    nlmsghdr request{};
    if (bytes.size() < sizeof request) return -EINVAL;
    std::memcpy(&request, bytes.data(), sizeof request);
    for (const auto& each : interfaces()) {
      if (request.nlmsg_type == RTM_GETLINK) {
        const ifinfomsg link{.ifi_index = each.index, .ifi_flags = each.flags};
        answer(request, RTM_NEWLINK,
               with_attribute(bytes_of(link), IFLA_IFNAME,
                              {each.name.data(), std::string_view(each.name.data()).size() + 1}));
      } else if (request.nlmsg_type == RTM_GETADDR) {
        const ifaddrmsg address{.ifa_family = AF_INET,
                                .ifa_prefixlen = prefix_bits,
                                .ifa_index = static_cast<unsigned>(each.index)};
        answer(request, RTM_NEWADDR,
               with_attribute(bytes_of(address), IFA_ADDRESS,
                              bytes_of(__builtin_bswap32(each.address))));
      }
    }
    answer(request, NLMSG_DONE, bytes_of(0));
    return std::ssize(bytes);
  }

 private:
  static std::string with_attribute(std::string_view head, unsigned short name,
                                    std::string_view value) {
    std::string body(head);
    body.append(bytes_of(rtattr{static_cast<unsigned short>(sizeof(rtattr) + value.size()), name}))
        .append(value);
    body.resize(RTA_ALIGN(body.size()));
    return body;
  }

  void answer(const nlmsghdr& request, unsigned short message_type, std::string_view body) {
    const nlmsghdr header{static_cast<unsigned>(sizeof header + body.size()), message_type,
                          NLM_F_MULTI, request.nlmsg_seq, 0};
    receive(std::string(bytes_of(header)).append(body));
  }
};

}  // namespace

long query_interfaces(unsigned request, void* argument) {
  if (request == SIOCGIFCONF) return list_interfaces(*static_cast<ifconf*>(argument));
  if (request < SIOCGIFFLAGS || request > SIOCGIFINDEX) return -ENOTTY;
  auto& entry = *static_cast<ifreq*>(argument);
  for (const auto& interface : interfaces()) {
    if (std::string_view(entry.ifr_name) == interface.name.data())
      return describe_interface(interface, request, entry);
  }
  return -ENODEV;
}

std::unique_ptr<Socket> make_netlink_socket() { return std::make_unique<NetlinkSocket>(); }

}  // namespace logquake::loader
