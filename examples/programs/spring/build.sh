#!/bin/sh
# A hunt starts the program many times, so this also unpacks the jar and archives its classes (CDS).
set -eu
cd "$(dirname "$0")"
mvn --batch-mode --quiet package
java -Djarmode=tools -jar target/shop.jar extract --force --destination target/app
java @quick-start.options -XX:ArchiveClassesAtExit=target/shop.jsa -Xlog:disable -Dspring.context.exit=onRefresh -jar target/app/shop.jar
