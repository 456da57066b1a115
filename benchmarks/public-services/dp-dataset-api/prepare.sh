set -e
c() { curl -sS --fail-with-body -H 'Authorization: Bearer t' "$@" >&2; }
D=$API_URL/datasets; V=$D/ds-$MARKER/editions/2025/versions
c $D --json '{"id":"ds-'$MARKER'","title":"t'$MARKER'","type":"static","description":"d","keywords":["k"],"next_release":"2016-04-04","topics":["t"],"contacts":[{"email":"a@example.com","name":"Kim","telephone":"1"}],"license":"l"}'
c $V --json '{"release_date":"2024-12-01T09:00:00.000Z","edition_title":"2025","type":"static","distributions":[{"title":"csv","format":"csv","media_type":"text/csv","download_url":"/f-'$MARKER'/a.csv","byte_size":1}]}'
c -X PUT $V/1/state --json '{"state":"approved"}'
