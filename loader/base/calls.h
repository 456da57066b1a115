// The table of system calls that the loader answers.
#pragma once

#include <array>
#include <cerrno>
#include <cstddef>
#include <utility>

#include "loader/base/host.h"

namespace logquake::loader {

/// Results of a handler besides a value or -errno.
inline constexpr long call_blocked = -5000;
inline constexpr long registers_replaced = -5001;

/// A free call takes no simulated time and switches no threads. Allocating memory and reading files are free, so that a longer path or a bytecode cache rarely changes a schedule.
enum class Cost { normal, free };

/// Of the call in progress. A handler may change it.
inline Cost call_cost = Cost::normal;

using CallArguments = std::array<long, 6>;

struct CallHandler {
  long (*invoke)(long function, const CallArguments& arguments) = nullptr;
  long function = 0;
  Cost cost = Cost::normal;
};

inline std::array<CallHandler, 512> call_handlers;

/// The handler's parameters are the call's, in the types that it wants.
template <class Result, class... Parameters>
void handle(int number, Result (*function)(Parameters...), Cost cost = Cost::normal) {
  const auto invoke = [](long address, const CallArguments& arguments) {
    return [&]<std::size_t... index>(std::index_sequence<index...>)->long {
      return word_cast<Result (*)(Parameters...)>(address)(
          word_cast<Parameters>(arguments[index])...);
    }
    (std::index_sequence_for<Parameters...>());
  };
  call_handlers[number] = {invoke, word_cast<long>(function), cost};
}

template <class Lambda>
void handle(int number, Lambda lambda, Cost cost = Cost::normal) {
  handle(number, +lambda, cost);
}

long dispatch(unsigned long number, const CallArguments& arguments);

/// If a handler is running, abandons it and makes its call return EFAULT.
void abandon_faulting_call();

/// For a handler that does not return.
void forget_running_call();

// Each family of calls fills in its part of the table.
void install_child_calls();
void install_clock_calls();
void install_descriptor_calls();
void install_epoll_calls();
void install_event_calls();
void install_exec_calls();
void install_file_calls();
void install_futex_calls();
void install_identity_calls();
void install_inotify_calls();
void install_kill_calls();
void install_memory_calls();
void install_path_calls();
void install_pipe_calls();
void install_poll_calls();
void install_shared_memory_calls();
void install_signal_calls();
void install_socket_calls();
void install_socket_option_calls();
void install_sync_calls();
void install_thread_calls();
void install_timer_calls();
void install_transfer_calls();
void install_tree_calls();

}  // namespace logquake::loader
