# shellcheck shell=sh
# Starts the real PostgreSQL. With the argument "prepare", it makes the data directory and ends.
PATH=$PWD:$PATH
for folder in /usr/lib/postgresql/*/bin; do PATH=$PATH:$folder; done
export PGDATA=/data/postgres PGHOST=/tmp PGPORT=5432
fixed="-c port=5432 -c unix_socket_directories=/tmp -c ssl=off -c data_directory=$PGDATA
  -c hba_file=$PGDATA/pg_hba.conf -c ident_file=$PGDATA/pg_ident.conf -c external_pid_file=/tmp/pid
  -c logging_collector=off -c log_destination=stderr -c huge_pages=off -c lc_messages=C"

if [ "$1" != prepare ]; then
  # Process ids repeat here, so the old one may be in use.
  [ ! -e $PGDATA/postmaster.pid ] || rm -f $PGDATA/postmaster.pid
  # shellcheck disable=SC2086  # a list of words
  exec postgres $fixed -c listen_addresses=0.0.0.0
fi

give_up() {
  echo "$1: $({ grep -iE 'error|fatal|invalid|unrecognized|not found' "$2" || tail -n 1 "$2"; } | head -n 1 |
    sed 's/^psql:[^:]*:/line /; s/^[0-9-]* [0-9:.]* [A-Z]* \[[0-9]*\] //')"
  exit 1
}

export PGUSER="$OWNER"
initdb --no-sync -U "$OWNER" -A trust --no-locale -E UTF8 >/tmp/log 2>&1 || give_up "initdb fails" /tmp/log
cat /prepare/settings >$PGDATA/scenario.conf
cat /prepare/hba >$PGDATA/pg_hba.conf
# Otherwise each recovery syncs more than a thousand files, one after another.
! grep -q recovery_init_sync_method $PGDATA/postgresql.conf ||
  echo "recovery_init_sync_method = syncfs" >>$PGDATA/postgresql.conf
printf '%s\n' "shared_buffers = 16MB" "include 'scenario.conf'" >>$PGDATA/postgresql.conf

# shellcheck disable=SC2086
postgres $fixed -c listen_addresses= -c fsync=off -c synchronous_standby_names= >/tmp/server 2>&1 &
server=$!
until sleep 1 && pg_isready -q -d postgres; do
  kill -0 $server 2>/dev/null || give_up "PostgreSQL does not start" /tmp/server
done
psql="psql -X -q -v ON_ERROR_STOP=1 -v VERBOSITY=terse -o /dev/null"
$psql -d postgres -f /prepare/accounts 2>/tmp/log || give_up "the users cannot be created" /tmp/log
number=0
while IFS= read -r database; do
  number=$((number + 1))
  createdb -- "$database" 2>/dev/null # an earlier script may have created it
  PGDATABASE=$database $psql -f /prepare/script-$number </dev/null 2>/tmp/log ||
    give_up "the sql of $database fails" /tmp/log
done </prepare/databases
kill -INT $server
wait $server || give_up "PostgreSQL does not shut down" /tmp/server
sync
