#include "loader/process/exec.h"

#include <elf.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <sys/syscall.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "loader/base/calls.h"
#include "loader/base/channel.h"
#include "loader/base/text.h"
#include "loader/files/host_files.h"
#include "loader/process/elf_image.h"
#include "loader/process/memory.h"
#include "loader/process/processes.h"
#include "loader/process/vdso.h"
#include "loader/threads/signals.h"

namespace logquake::loader {
namespace {

using Words = std::vector<std::string>;

Words copy_words(const char* const* words) {
  Words copy;
  while (words && *words) copy.emplace_back(*words++);
  return copy;
}

std::string_view trimmed(std::string_view text) {
  text.remove_prefix(std::min(text.find_first_not_of(" \t"), text.size()));
  return text.substr(0, text.find_last_not_of(" \t") + 1);
}

// The interpreter of a `#!` line, and its one optional argument. Empty for other files.
Words interpreter_of(const File& file) {
  std::array<char, 256> head{};
  file.read_at(std::span(head).first(head.size() - 1), 0);
  std::string_view text = head.data();
  if (!text.starts_with("#!")) return {};
  const auto line = trimmed(take_until(text, '\n').substr(2));
  const auto gap = line.find_first_of(" \t");
  Words words{std::string(line.substr(0, gap))};
  if (gap != std::string_view::npos) words.emplace_back(trimmed(line.substr(gap)));
  return words;
}

// Source: System V ABI for AMD64, 3.4.1. The strings have a region of fixed size, so their length does not move the stack.
class InitialStack {
 public:
  long add_string(std::string_view text) {
    if (std::ssize(text) >= stack_top - next_string_)
      fail("the command and its environment are longer than 512 KiB");
    text.copy(word_cast<char*>(next_string_), text.size());
    return std::exchange(next_string_, next_string_ + text.size() + 1);
  }
  void add(std::initializer_list<long> words) { words_.insert(words_.end(), words); }
  void add_list(const Words& texts) {
    for (const auto& text : texts) words_.push_back(add_string(text));
    words_.push_back(0);
  }

  /// Returns the stack pointer.
  long finish() const {
    const long pointer = page_floor(strings_base - words_.size() * sizeof(long));
    std::ranges::copy(words_, word_cast<long*>(pointer));
    return pointer;
  }

 private:
  static constexpr long strings_base = stack_top - (512 << 10);
  long next_string_ = strings_base;
  std::vector<long> words_;
};

void add_auxiliary_vector(InitialStack& stack, const ElfImage& program, long linker_base) {
  std::string random(16, '\0');
  machine.entropy.fill(random);
  stack.add({AT_RANDOM, stack.add_string(random)});
  stack.add({AT_EXECFN, stack.add_string(own_process().executable)});
  stack.add({AT_PLATFORM, stack.add_string("x86_64")});
  stack.add({AT_PHDR, program.program_headers, AT_PHENT, sizeof(Elf64_Phdr)});
  stack.add({AT_PHNUM, program.program_header_count, AT_ENTRY, program.entry});
  stack.add({AT_BASE, linker_base, AT_SYSINFO_EHDR, map_vdso()});
  stack.add({AT_PAGESZ, page_bytes, AT_CLKTCK, 100, AT_SECURE, 0});
  for (const long type : {AT_UID, AT_EUID, AT_GID, AT_EGID}) stack.add({type, user_id});
  stack.add({AT_HWCAP, host_auxiliary[AT_HWCAP]});
  stack.add({AT_MINSIGSTKSZ, std::max(host_auxiliary[AT_MINSIGSTKSZ], 2048L)});
  stack.add({AT_NULL, 0});
}

ElfImage map_dynamic_linker(const ElfImage& program) {
  if (program.interpreter.empty()) return {.entry = program.entry};
  const auto location = locate(AT_FDCWD, program.interpreter);
  if (location.error != 0)
    fail(own_process().executable + " needs the dynamic linker " + program.interpreter +
         (image_root.empty() ? ", which this computer lacks" : ", which the image lacks"));
  return map_elf(File(location));
}

void restart_as_only_thread(long entry, long stack_pointer) {
  *current = {.id = own_process().id,
              .process = &own_process(),
              .blocked_signals = current->blocked_signals,
              .pending_signals = current->pending_signals};
  base_name(own_process().executable).copy(current->name.data(), current->name.size() - 1);
  current->registers[REG_RIP] = entry;
  current->registers[REG_RSP] = stack_pointer;
  // The loader's start-up leaves real addresses in these.
  auto& vectors = word_cast<fpregset_t>(live_vector_registers.data())->_xmm;
  std::memset(&vectors, 0, sizeof vectors);
}

std::string null_separated(const Words& words) {
  std::string text;
  for (const auto& word : words) text.append(word).push_back('\0');
  return text;
}

// Returns in a new real process. The old one goes on with the parent of the vfork.
void leave_shared_address_space() {
  auto* const shared = &own_space();
  auto* const space = fork_address_space();
  if (&own_space() != shared) return;
  --shared->users;
  ++space->users;
  space->loaded = std::exchange(shared->loaded, nullptr);
  own_process().space = space;
  continue_with_current_thread();
}

// A thread that loads classes is rarely switched out, so the JVM's compiler threads would starve and leave hot code to the interpreter. The optimising compiler costs more than it saves in a short run, and so do the full collections that a growing metaspace causes. The program's own options come later, and override these.
void add_default_options(std::string_view executable, Words& arguments) {
  if (base_name(executable) == "java")
    arguments.insert(arguments.begin() + 1,
                     {"-Xbatch", "-XX:TieredStopAtLevel=1", "-XX:MetaspaceSize=256m"});
}

void replace_program(const File& file, const Words& arguments, const Words& environment) {
  auto& process = own_process();
  remove_threads(process, current);
  if (own_space().users > 1) leave_shared_address_space();
  process.executable = file.path();
  process.command_line = null_separated(arguments);
  process.environment = null_separated(environment);
  std::erase_if(process.timers, [](const auto& each) { return each->id != SignalTimer::alarm_id; });
  close_descriptors_on_exec();
  reset_signal_handlers();
  reset_address_space();
  release_vfork_waiter(process);

  const auto program = map_elf(file);
  const auto linker = map_dynamic_linker(program);
  InitialStack stack;
  stack.add({std::ssize(arguments)});
  stack.add_list(arguments);
  stack.add_list(environment);
  add_auxiliary_vector(stack, program, linker.base);
  restart_as_only_thread(linker.entry, stack.finish());
}

long sys_execveat(int directory, const char* first_path, const char* const* first_arguments,
                  const char* const* environment, int flags) {
  constexpr int max_nested_scripts = 5;
  std::string path = first_path;
  auto arguments = copy_words(first_arguments);
  if (arguments.empty()) arguments.emplace_back();
  for (int depth = 0; depth < max_nested_scripts; ++depth) {
    const auto location = locate(directory, path, flags);
    if (location.error != 0) return location.error;
    if (!S_ISREG(location.status.st_mode) || !(location.status.st_mode & 0111)) return -EACCES;
    const File file(location);
    if (const long error = file.open_error()) return error;
    if (is_x86_64_elf(file)) {
      add_default_options(file.path(), arguments);
      replace_program(file, arguments, copy_words(environment));
      return registers_replaced;
    }
    const auto interpreter = interpreter_of(file);
    if (interpreter.empty()) return -ENOEXEC;
    if (std::exchange(directory, AT_FDCWD) != AT_FDCWD) path = location.path;
    arguments.front() = std::exchange(path, interpreter.front());
    arguments.insert(arguments.begin(), interpreter.begin(), interpreter.end());
  }
  return -ELOOP;
}

}  // namespace

void install_exec_calls() {
  handle(SYS_execveat, sys_execveat, Cost::free);
  handle(
      SYS_execve,
      [](const char* path, const char* const* arguments, const char* const* environment) {
        return sys_execveat(AT_FDCWD, path, arguments, environment, 0);
      },
      Cost::free);
}

}  // namespace logquake::loader
