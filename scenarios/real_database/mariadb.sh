# shellcheck shell=sh
# Starts the real MariaDB. With the argument "prepare", it makes the data directory and ends.
PATH=$PWD:${PWD%/*}/bin:${PWD%/*}/scripts:$PATH
fixed="--defaults-file=/data/my.cnf --datadir=/data/mariadb --socket=/tmp/socket --pid-file=/tmp/mysqld.pid
  --port=3306 --tmpdir=/tmp --skip-name-resolve --skip-ssl --innodb-use-native-aio=0"

# shellcheck disable=SC2086  # lists of words
[ "$1" = prepare ] || exec mariadbd $fixed --bind-address=0.0.0.0 $TRUST

give_up() {
  echo "$1: $({ grep -E 'ERROR|not found' "$2" || tail -n 1 "$2"; } | head -n 1 | sed 's/^.*\[ERROR\] //')"
  exit 1
}

cat /prepare/settings >/data/my.cnf
# shellcheck disable=SC2086
mariadb-install-db $fixed --auth-root-authentication-method=normal --skip-test-db --skip-log-bin \
  >/tmp/log 2>&1 || give_up "MariaDB does not start" /tmp/log
# shellcheck disable=SC2086
mariadbd $fixed --skip-networking >/tmp/server 2>&1 &
server=$!
client="mariadb --no-defaults --socket=/tmp/socket --skip-ssl --default-character-set=utf8mb4 --comments"
until sleep 1 && [ -S /tmp/socket ]; do
  kill -0 $server 2>/dev/null || give_up "MariaDB does not start" /tmp/server
done
$client -u root </prepare/accounts 2>/tmp/log || give_up "the users cannot be created" /tmp/log
number=0
while IFS= read -r database; do
  number=$((number + 1))
  $client -u logquake --database="$database" </prepare/script-$number >/dev/null 2>/tmp/log ||
    give_up "the sql of $database fails" /tmp/log
done </prepare/databases
kill $server
wait $server || give_up "MariaDB does not shut down" /tmp/server
sync
