/* Uses what musl does differently from glibc, for test_images.py. */
#define _GNU_SOURCE
#include <netdb.h>
#include <pthread.h>
#include <resolv.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/socket.h>
#include <time.h>
#include <unistd.h>

static void* ask_broker(void* unused) {
  static const char api_versions[] = {0, 0, 0, 10, 0, 18, 0, 0, 0, 0, 0, 7, 0, 0};
  const struct addrinfo hints = {.ai_flags = AI_ADDRCONFIG, .ai_socktype = SOCK_STREAM};
  struct addrinfo* found;
  char reply[8];
  if (getaddrinfo("kafka", "9092", &hints, &found) != 0) exit(1);
  const int fd = socket(found->ai_family, SOCK_STREAM, 0);
  if (connect(fd, found->ai_addr, found->ai_addrlen) != 0) exit(2);
  if (write(fd, api_versions, sizeof api_versions) < 0 || read(fd, reply, 8) != 8) exit(3);
  printf("correlation=%d ", reply[7]);
  return unused;
}

static void* do_nothing(void* unused) { return unused; }

int main(void) {
  pthread_t thread;
  pthread_attr_t attributes;
  pthread_attr_init(&attributes);
  pthread_attr_setdetachstate(&attributes, PTHREAD_CREATE_DETACHED); /* it unmaps its own stack */
  pthread_create(&thread, &attributes, do_nothing, NULL);
  pthread_create(&thread, NULL, ask_broker, NULL);
  pthread_join(thread, NULL);

  unsigned char answer[512]; /* getaddrinfo stops at /etc/hosts */
  if (res_query("kafka", C_IN, T_A, answer, sizeof answer) < 0) exit(4);

  size_t stack_bytes; /* Node and the JVM ask for this, and musl finds it by probing with mremap */
  pthread_getattr_np(pthread_self(), &attributes);
  pthread_attr_getstacksize(&attributes, &stack_bytes);

  const time_t now = time(NULL);
  printf("answers=%d stack=%zuMiB year=%d child=%d\n", answer[7], stack_bytes >> 20,
         1900 + gmtime(&now)->tm_year, WEXITSTATUS(system("exit 5")));
  return 0;
}
