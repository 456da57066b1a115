#!/bin/sh
# target/shop.jar runs as it is. A hunt starts it many times, so this also unpacks it and archives its classes (CDS).
set -eu
cd "$(dirname "$0")"
mvn --batch-mode --quiet package
java -Djarmode=tools -jar target/shop.jar extract --force --destination target/app
java @quick-start.options -XX:ArchiveClassesAtExit=target/shop.jsa -Xlog:disable -Dspring.context.exit=onRefresh -jar target/app/shop.jar
