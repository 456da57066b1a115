// Child processes, and what they share.
#include <fcntl.h>
#include <semaphore.h>
#include <spawn.h>
#include <sys/file.h>
#include <sys/mman.h>
#include <sys/shm.h>
#include <sys/stat.h>
#include <sys/wait.h>

#include <array>
#include <csignal>
#include <cstdio>
#include <string>

#include "loader/test_guest/guest.h"

namespace logquake::guest {
namespace {

void wait_for_good() {
  for (;;) pause();
}

void forks() {
  int own = 1;
  std::array<int, 2> ends{};
  require(pipe(ends.data()) == 0);
  const pid_t child = in_child([&] {
    own = 2;
    require(getppid() == 2 && put(ends[1], "from the child"));
    _exit(7);
  });
  close(ends[1]);
  require(take(ends[0]) == "from the child" && take(ends[0]).empty() && own == 1);
  require(WEXITSTATUS(status_of(child)) == 7 && fails_with(ECHILD, wait(nullptr)));
  require(WTERMSIG(status_of(in_child([] { std::abort(); }))) == SIGABRT);
}

void spawns() {
  pid_t child = 0;
  std::string name = "true";
  const std::array<char*, 2> arguments{name.data(), nullptr};
  // glibc's child reports this error through the memory that it shares with the parent.
  require(posix_spawn(&child, "/no/such", nullptr, nullptr, arguments.data(), environ) == ENOENT);
  require(posix_spawnp(&child, "true", nullptr, nullptr, arguments.data(), environ) == 0);
  require(status_of(child) == 0);
  FILE* output = popen("cd $(dirname /tmp/a) && pwd | tr a-z A-Z; sleep 60; exit 3", "r");
  const long start = clock_ms();
  require(take(fileno(output)) == "/TMP\n" && WEXITSTATUS(pclose(output)) == 3);
  require(clock_ms() - start >= 60'000);
}

void process_groups() {
  const pid_t leader = in_child(wait_for_good);
  const pid_t member = in_child(wait_for_good);
  const pid_t outsider = in_child(wait_for_good);
  require(setpgid(leader, 0) == 0 && setpgid(member, leader) == 0 && kill(-leader, SIGTERM) == 0);
  require(WTERMSIG(status_of(leader)) == SIGTERM && WTERMSIG(status_of(member)) == SIGTERM);
  require(waitpid(outsider, nullptr, WNOHANG) == 0 && kill(outsider, SIGSTOP) == 0);
  require(WIFSTOPPED(status_of(outsider, WUNTRACED)) && kill(outsider, SIGKILL) == 0);
  sigset_t set{};
  sigaddset(&set, SIGCHLD);
  sigprocmask(SIG_BLOCK, &set, nullptr);
  require(WTERMSIG(status_of(outsider)) == SIGKILL && fails_with(ESRCH, kill(outsider, 0)));

  const pid_t parent = in_child([] {
    in_child(
        [] { require(sleep(1) == 0 && put(create("/tmp/orphan"), std::to_string(getppid()))); });
  });
  siginfo_t info{};
  while (sigwaitinfo(&set, &info) == SIGCHLD && info.si_pid != parent) {
  }
  require(info.si_code == CLD_EXITED && sleep(2) == 0 && content("/tmp/orphan") == "1");
}

void shared_memory() {
  auto* turn = static_cast<sem_t*>(
      mmap(nullptr, sizeof(sem_t), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0));
  const int segment = shmget(IPC_PRIVATE, 100, 0600);
  sem_t* named = sem_open("/done", O_CREAT, 0600, 0);
  require(sem_init(turn, 1, 0) == 0 && named != SEM_FAILED);
  const pid_t child = in_child([&] {
    require(sem_wait(turn) == 0);
    *static_cast<char*>(shmat(segment, nullptr, 0)) = 'x';
    require(sem_post(named) == 0);
  });
  require(sleep(1) == 0 && sem_post(turn) == 0 && sem_wait(named) == 0);
  require(*static_cast<char*>(shmat(segment, nullptr, 0)) == 'x' && status_of(child) == 0);
}

void file_locks() {
  const int fd = create("/data/lock");
  struct flock range {
    .l_type = F_WRLCK, .l_start = 10, .l_len = 10
  };
  require(flock(fd, LOCK_EX) == 0 && fcntl(fd, F_SETLK, &range) == 0);
  const int second = create("/data/lock");
  require(fails_with(EAGAIN, flock(second, LOCK_SH | LOCK_NB)) &&
          fcntl(second, F_SETLK, &range) == 0);
  const long start = clock_ms();
  const pid_t child = in_child([&] {
    struct flock beside {
      .l_type = F_WRLCK, .l_start = 20
    };
    require(fcntl(fd, F_SETLK, &beside) == 0 && fails_with(EAGAIN, fcntl(fd, F_SETLK, &range)));
    require(fcntl(fd, F_GETLK, &range) == 0 && range.l_pid == getppid());
    require(fcntl(fd, F_SETLKW, &range) == 0 && has_taken(5000, start));
  });
  require(sleep(5) == 0 && close(second) == 0 && status_of(child) == 0);
  require(close(fd) == 0 && flock(create("/data/lock"), LOCK_EX | LOCK_NB) == 0);
}

void named_pipes() {
  require(mkfifo("/tmp/fifo", 0600) == 0 &&
          fails_with(ENXIO, open("/tmp/fifo", O_WRONLY | O_NONBLOCK)));
  const pid_t child = in_child([] { require(put(open("/tmp/fifo", O_WRONLY), "hello")); });
  const int fd = open("/tmp/fifo", O_RDONLY);
  require(status_of(child) == 0 && take(fd) == "hello" && take(fd).empty());
}

void racing_children() {
  for (const char* name : {"a", "b", "c"}) {
    in_child([name] {
      for (int step = 0; step < 300; ++step) require(put(1, name));
    });
  }
  while (wait(nullptr) > 0) {
  }
}

void fork_bomb() {
  while (fork() >= 0) {
  }
  wait_for_good();
}

void family() {
  in_child([] {
    require(setsid() > 0);
    in_child(wait_for_good);
    wait_for_good();
  });
  wait_for_good();
}

// $OUTSIDER is a real process.
void child_privileges() {
  const pid_t child = in_child([] {
    require(geteuid() != 0 && fails_with(EPERM, setuid(0)) && fails_with(EPERM, chroot("/tmp")));
    require(fails_with(ESRCH, kill(std::atoi(std::getenv("OUTSIDER")), SIGTERM)));
  });
  require(status_of(child) == 0);
}

}  // namespace

Cases child_cases() {
  return {{"Forks", forks},
          {"Spawns", spawns},
          {"ProcessGroups", process_groups},
          {"SharedMemory", shared_memory},
          {"FileLocks", file_locks},
          {"NamedPipes", named_pipes},
          {"RacingChildren", racing_children},
          {"ForkBomb", fork_bomb},
          {"Family", family},
          {"ChildPrivileges", child_privileges}};
}

}  // namespace logquake::guest
