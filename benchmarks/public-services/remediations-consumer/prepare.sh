id=a$MARKER-b772-44c7-83a9-eea4813c4be8
psql -qc "INSERT INTO systems (id, hostname) VALUES ('$id', 'old')"
