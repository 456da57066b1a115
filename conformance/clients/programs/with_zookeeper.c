/* ZooKeeper's C client: produce SERVERS PATH | consume SERVERS PATH | tour SERVERS. See ../README.md. */
#define THREADED
#include <semaphore.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>
#include <zookeeper/zookeeper.h>

static sem_t heard;

static void watcher(zhandle_t* handle, int type, int state, const char* path, void* context) {
  if (type != ZOO_SESSION_EVENT) printf("event %d at %s\n", type, path);
  if (type != ZOO_SESSION_EVENT || state == ZOO_CONNECTED_STATE) sem_post(&heard);
}

static int create(zhandle_t* handle, const char* path) {
  for (;;) {
    const int code = zoo_create(handle, path, "", 0, &ZOO_OPEN_ACL_UNSAFE, 0, NULL, 0);
    if (code != ZCONNECTIONLOSS && code != ZOPERATIONTIMEOUT) return code == ZNODEEXISTS ? ZOK : code;
    usleep(100000);
  }
}

static void produce(zhandle_t* handle, const char* parent) {
  char line[64], path[256];
  create(handle, parent);
  while (scanf("%63s", line) == 1) {
    snprintf(path, sizeof path, "%s/%s", parent, line);
    if (create(handle, path) == ZOK) printf("%s\n", line);
    fflush(stdout);
  }
}

static void consume(zhandle_t* handle, const char* parent) {
  struct String_vector children = {0};
  create(handle, parent); /* goes by way of the leader, as a sync would */
  zoo_get_children(handle, parent, 0, &children);
  for (int at = 0; at < children.count; ++at) puts(children.data[at]);
}

static void tour(zhandle_t* handle) {
  char text[64] = "";
  int size = sizeof text - 1;
  struct Stat stat;
  puts(zerror(zoo_create(handle, "/c", "one", 3, &ZOO_OPEN_ACL_UNSAFE, 0, NULL, 0)));
  puts(zerror(zoo_create(handle, "/c", "one", 3, &ZOO_OPEN_ACL_UNSAFE, 0, NULL, 0)));
  zoo_get(handle, "/c", 1, text, &size, &stat);
  printf("%s, version %d\n", text, stat.version);
  const int code = zoo_set(handle, "/c", "two", 3, 0);
  sem_wait(&heard);
  puts(zerror(code));
  puts(zerror(zoo_delete(handle, "/c", 0)));
  zoo_create(handle, "/c/n-", NULL, -1, &ZOO_OPEN_ACL_UNSAFE, ZOO_EPHEMERAL | ZOO_SEQUENCE, text, sizeof text);
  puts(text);
  puts(zerror(zoo_create(handle, "/c/n-0000000000/child", "", 0, &ZOO_OPEN_ACL_UNSAFE, 0, NULL, 0)));
}

int main(int argc, char** argv) {
  sem_init(&heard, 0, 0);
  zoo_set_debug_level(0);
  zhandle_t* handle = zookeeper_init(argv[2], watcher, 30000, NULL, NULL, 0);
  sem_wait(&heard);
  if (strcmp(argv[1], "produce") == 0) produce(handle, argv[3]);
  if (strcmp(argv[1], "consume") == 0) consume(handle, argv[3]);
  if (strcmp(argv[1], "tour") == 0) tour(handle);
  zookeeper_close(handle);
  return 0;
}
