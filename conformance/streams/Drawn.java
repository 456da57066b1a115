// Draws topologies, builds each with the real DSL while it says the same in logquake's words, and prints what the real
// TopologyTestDriver makes of drawn inputs. Arguments: SEED TOPOLOGIES STATE_FOLDER.
import static java.time.Duration.ofMillis;

import java.time.Instant;
import java.util.*;
import org.apache.kafka.common.serialization.*;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.*;
import org.apache.kafka.streams.kstream.*;
import org.apache.kafka.streams.processor.PunctuationType;
import org.apache.kafka.streams.processor.api.*;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.*;
import org.apache.kafka.streams.test.TestRecord;

public class Drawn {
  static final Serde<String> TEXT = Serdes.String();
  static final ValueJoiner<String, String, String> JOINER = (left, right) -> left + "+" + right;

  final Random random;
  final boolean cached;  // without windows then: what their caches show of expired entries is not modelled
  final StreamsBuilder builder = new StreamsBuilder();
  final StringBuilder words = new StringBuilder();
  final List<String> inputs = new ArrayList<>();
  final TreeSet<String> outputs = new TreeSet<>();
  int names;

  record Stream(String name, KStream<String, String> it) {}
  record Table(String name, KTable<String, String> it, boolean versioned) {}

  Drawn(long seed) {
    random = new Random(new SplittableRandom(seed).nextLong());
    cached = random.nextInt(6) == 0;
  }

  int below(int bound) { return random.nextInt(bound); }
  <T> T pick(List<T> among) { return among.get(below(among.size())); }
  static String first(String text) { return text == null || text.isEmpty() ? text : text.substring(0, 1); }
  static String second(String text) { return text == null || !text.contains("/") ? null : text.split("/", -1)[1]; }
  static String key(Windowed<String> key) { return "[" + key.key() + "@" + key.window().start() + ".." + key.window().end() + "]"; }

  String say(String line) {
    String name = "n" + ++names;
    words.append(name).append(" = ").append(line).append('\n');
    return name;
  }

  String topic() {
    inputs.add("in" + inputs.size());
    return inputs.get(inputs.size() - 1);
  }

  Stream stream(int depth) {
    if (depth <= 0) {
      String topic = topic();
      return new Stream(say("from \"" + topic + "\""), builder.stream(topic));
    }
    if (below(4) == 0) {
      Table table = table(depth);
      return new Stream(say(table.name + " | to stream"), table.it.toStream());
    }
    Stream from = stream(depth - 1 - below(2));
    String is = from.name + " | ";
    KStream<String, String> it = from.it;
    switch (below(cached ? 11 : 18)) {
      case 0: return new Stream(say(is + "filter \"{value:1}\" != \"a\""), it.filter((k, v) -> !"a".equals(first(v))));
      case 1: return new Stream(say(is + "select key \"{value.2}\""), it.selectKey((k, v) -> second(v)));
      case 2: return new Stream(say(is + "map \"{value:1}\" \"{key}.{value}\""), it.map((k, v) -> KeyValue.pair(first(v), k + "." + v)));
      case 3: return new Stream(say(is + "split values \"/\""),
          it.flatMapValues(v -> v == null ? List.of() : Arrays.stream(v.split("/")).filter(p -> !p.isEmpty()).toList()));
      case 4: return new Stream(say(is + "repartition"), it.repartition());
      case 5: {
        Stream other = stream(depth - 2);
        return new Stream(say(is + "merge " + other.name), it.merge(other.it));
      }
      case 6: {
        String out = "side" + ++names;
        Map<String, KStream<String, String>> branches = it.split().branch((k, v) -> "b".equals(k)).defaultBranch();
        List<KStream<String, String>> parts = new ArrayList<>(new TreeMap<>(branches).values());
        String rest = say(is + "branch " + out + " if \"{key}\" == \"b\"");
        end(new Stream(out, parts.get(1)), out);
        return new Stream(rest, parts.get(0));
      }
      case 7: {
        String topic = topic();
        GlobalKTable<String, String> global = builder.globalTable(topic);
        String with = "join " + say("global table \"" + topic + "\"") + " by \"{value.2}\"";
        return below(2) == 0 ? new Stream(say(is + with), it.join(global, (k, v) -> second(v), JOINER))
            : new Stream(say(is + "left " + with), it.leftJoin(global, (k, v) -> second(v), JOINER));
      }
      case 8, 9: {
        Table table = table(depth - 1 - below(2));
        if (table.versioned && below(2) == 0) {
          int grace = below(12);
          return new Stream(say(is + "join " + table.name + " grace " + grace + "ms"),
              it.join(table.it, JOINER, Joined.with(TEXT, TEXT, TEXT).withGracePeriod(ofMillis(grace))));
        }
        return below(2) == 0 ? new Stream(say(is + "join " + table.name), it.join(table.it, JOINER))
            : new Stream(say(is + "left join " + table.name), it.leftJoin(table.it, JOINER));
      }
      case 10: return ticks(from);
      case 11, 12, 13: return joinOfStreams(from, below(8) == 0 ? from : stream(depth - 2));
      default: return windows(from);
    }
  }

  Stream ticks(Stream from) {
    boolean wall = below(2) == 0;
    int every = wall ? 700 : 1 + below(20);
    return new Stream(say(from.name + " | tick every " + every + "ms" + (wall ? " by the wall clock" : "")),
        from.it.process(() -> new Processor<String, String, String, String>() {
          public void init(ProcessorContext<String, String> context) {
            context.schedule(ofMillis(every), wall ? PunctuationType.WALL_CLOCK_TIME : PunctuationType.STREAM_TIME,
                time -> context.forward(new Record<>("tick", "" + time, time)));
          }

          public void process(Record<String, String> record) {}
        }));
  }

  Stream joinOfStreams(Stream left, Stream right) {
    int before = below(12), after = below(2) == 0 ? before : below(12), grace = below(2) * below(20);
    JoinWindows windows = JoinWindows.ofTimeDifferenceAndGrace(ofMillis(before), ofMillis(grace)).after(ofMillis(after));
    int type = below(3);
    String name = say(left.name + " | " + List.of("", "left ", "outer ").get(type) + "join " + right.name + " within " + before
        + "ms before and " + after + "ms after grace " + grace + "ms");
    return new Stream(name, type == 0 ? left.it.join(right.it, JOINER, windows)
        : type == 1 ? left.it.leftJoin(right.it, JOINER, windows) : left.it.outerJoin(right.it, JOINER, windows));
  }

  Stream windows(Stream from) {
    boolean regroups = below(4) == 0, emitsFinal = below(4) == 0;
    KGroupedStream<String, String> grouped = regroups ? from.it.groupBy((k, v) -> first(v), Grouped.with(TEXT, TEXT))
        : from.it.groupByKey(Grouped.with(TEXT, TEXT));
    String line = from.name + (regroups ? " | group by \"{value:1}\"" : " | group by key");
    int size = 2 + below(12), grace = below(2) * below(15), kind = below(4), fold = below(3);
    EmitStrategy emit = emitsFinal ? EmitStrategy.onWindowClose() : EmitStrategy.onWindowUpdate();
    Aggregator<String, String, String> add = (k, v, sum) -> sum + "+" + first(v);
    Reducer<String> reducer = (sum, v) -> sum + v;
    KTable<Windowed<String>, ?> table;
    if (kind == 0) {
      line += " | session " + size + "ms";
      var windowed = grouped.windowedBy(SessionWindows.ofInactivityGapAndGrace(ofMillis(size), ofMillis(grace))).emitStrategy(emit);
      table = fold == 0 ? windowed.count() : fold == 1 ? windowed.reduce(reducer)
          : windowed.aggregate(() -> "", add, (k, one, two) -> one + two);
    } else {
      int advance = kind == 2 ? 1 + below(size) : size;
      line += kind == 1 ? " | sliding window " + size + "ms" : " | window " + size + "ms every " + advance + "ms";
      var windowed = (kind == 1 ? grouped.windowedBy(SlidingWindows.ofTimeDifferenceAndGrace(ofMillis(size), ofMillis(grace)))
          : grouped.windowedBy(TimeWindows.ofSizeAndGrace(ofMillis(size), ofMillis(grace)).advanceBy(ofMillis(advance)))).emitStrategy(emit);
      table = fold == 0 ? windowed.count() : fold == 1 ? windowed.reduce(reducer) : windowed.aggregate(() -> "", add);
    }
    line += " grace " + grace + "ms" + (emitsFinal ? " | emit final | " : " | ")
        + List.of("count", "reduce \"{aggregate}{value}\"", "aggregate \"{aggregate}+{value:1}\"").get(fold);
    if (!emitsFinal && below(3) == 0) {
      line += " | suppress";
      table = table.suppress(Suppressed.untilWindowCloses(Suppressed.BufferConfig.unbounded()));
    }
    // The model's keys and values are text already.
    return new Stream(say(line + " | to stream | map \"{key}\" \"{value}\""),
        table.toStream().map((k, v) -> KeyValue.pair(key(k), v == null ? null : v.toString())));
  }

  Table counted(String line, KTable<String, Long> counts) {
    return new Table(say(line + " | count | map values \"{value}\""), counts.mapValues(v -> v.toString()), false);
  }

  Table table(int depth) {
    if (depth <= 0) {
      String topic = topic(), line = "table \"" + topic + "\"";
      int history = 5 + below(30);
      switch (below(4)) {
        case 0: return new Table(say(line + " versioned " + history + "ms as \"of-" + topic + "\""), builder.table(topic,
            Materialized.<String, String>as(Stores.persistentVersionedKeyValueStore("of-" + topic, ofMillis(history)))), true);
        case 1: return new Table(say(line + " as \"of-" + topic + "\""), builder.table(topic, Materialized.as("of-" + topic)), false);
        default: return new Table(say(line), builder.table(topic), false);
      }
    }
    int step = below(12);
    if (step < 4) {
      Stream from = stream(depth - 1);
      if (step == 0) return new Table(say(from.name + " | to table"), from.it.toTable(), false);
      boolean regroups = below(3) == 0;
      KGroupedStream<String, String> grouped = regroups ? from.it.groupBy((k, v) -> second(v)) : from.it.groupByKey();
      String line = from.name + (regroups ? " | group by \"{value.2}\"" : " | group by key");
      if (step == 1) return counted(line, grouped.count());
      return step == 2 ? new Table(say(line + " | reduce \"{value}{aggregate:1}\""), grouped.reduce((sum, v) -> v + first(sum)), false)
          : new Table(say(line + " | aggregate \"{value}{aggregate:1}\" as \"sum" + names + "\""), grouped.aggregate(() -> "",
              (k, v, sum) -> v + first(sum), Materialized.<String, String, KeyValueStore<Bytes, byte[]>>as("sum" + (names - 1))), false);
    }
    Table from = table(depth - 1 - below(2));
    String is = from.name + " | ";
    KTable<String, String> it = from.it;
    switch (step) {
      case 4: return new Table(say(is + "filter \"{value:1}\" != \"a\""), it.filter((k, v) -> !"a".equals(first(v))), from.versioned);
      case 5: return new Table(say(is + "map values \"{value}{key:1}\""), it.mapValues((k, v) -> v + first(k)), from.versioned);
      case 6: {
        KGroupedTable<String, String> grouped = it.groupBy((k, v) -> KeyValue.pair(first(v), second(v)));
        String line = is + "group by \"{value:1}\" \"{value.2}\"";
        return below(2) == 0 ? counted(line, grouped.count())
            : new Table(say(line + " | aggregate \"{aggregate}+{value:1}\" subtract \"{aggregate}-{value:1}\""),
                grouped.aggregate(() -> "", (k, v, sum) -> sum + "+" + first(v), (k, v, sum) -> sum + "-" + first(v)), false);
      }
      case 7: {
        if (from.versioned || cached) return from;
        int limit = below(15), most = 1 + below(3);
        return new Table(say(is + "suppress for " + limit + "ms at most " + most),
            it.suppress(Suppressed.untilTimeLimit(ofMillis(limit), Suppressed.BufferConfig.maxRecords(most))), false);
      }
      case 8, 9: {
        Table other = table(depth - 2);
        int type = below(3);
        return new Table(say(is + List.of("", "left ", "outer ").get(type) + "join " + other.name),
            type == 0 ? it.join(other.it, JOINER) : type == 1 ? it.leftJoin(other.it, JOINER) : it.outerJoin(other.it, JOINER), false);
      }
      default: {
        Table other = table(depth - 2);
        String with = "join " + other.name + " by \"{value.2}\"";
        return below(2) == 0 ? new Table(say(is + with), it.join(other.it, Drawn::second, JOINER), false)
            : new Table(say(is + "left " + with), it.leftJoin(other.it, Drawn::second, JOINER), false);
      }
    }
  }

  void end(Stream stream, String topic) {
    words.append(stream.name).append(" | to \"").append(topic).append("\"\n");
    stream.it.to(topic);
    outputs.add(topic);
  }

  static String names(Topology topology) {
    TreeSet<String> parts = new TreeSet<>();
    for (var part : topology.describe().subtopologies()) {
      TreeSet<String> names = new TreeSet<>();
      for (var node : part.nodes()) {
        names.add(node.name());
        if (node instanceof TopologyDescription.Processor processor) names.addAll(processor.stores());
        if (node instanceof TopologyDescription.Source source) names.addAll(source.topicSet());
      }
      parts.add(String.join(" ", names));
    }
    return String.join(" | ", parts);
  }

  String run(String title, String folder) {
    end(stream(1 + below(3)), "out");
    Topology topology = builder.build();
    StringBuilder told = new StringBuilder("== " + title + (cached ? " cached\n" : "\n") + words + "names " + names(topology) + "\n");
    Properties settings = new Properties();
    settings.putAll(Map.of("application.id", "drawn", "state.dir", folder, "statestore.cache.max.bytes", cached ? 10 << 20 : 0,
        "default.key.serde", Serdes.StringSerde.class, "default.value.serde", Serdes.StringSerde.class));
    try (var driver = new TopologyTestDriver(topology, settings, Instant.EPOCH)) {
      long time = below(2) * below(100);
      for (int records = 0; records < 60; ) {
        if (below(4) == 0) {
          int by = pick(List.of(300, 999, 1000, 2500));
          told.append("clock +" + by);
          driver.advanceWallClockTime(ofMillis(by));
        } else {
          ++records;
          time += below(15) == 0 ? below(60) : below(4);
          long at = Math.max(0, below(3) == 0 ? time - below(25) : time);
          String topic = pick(inputs), key = below(20) == 0 ? null : pick(List.of("a", "a", "b", "c"));
          String value = below(9) == 0 ? null : pick(List.of("a", "b", "c")) + below(10) + pick(List.of("/a", "/a", "/b", "/c", ""));
          told.append(topic + " " + key + ":" + value + "@" + at);
          driver.createInputTopic(topic, TEXT.serializer(), TEXT.serializer()).pipeInput(key, value, at);
        }
        List<String> came = new ArrayList<>();
        for (String topic : outputs) {
          for (TestRecord<String, String> record : driver.createOutputTopic(topic, TEXT.deserializer(), TEXT.deserializer()).readRecordsToList())
            came.add((topic.equals("out") ? "" : topic + " ") + record.key() + "=" + record.value() + "@" + record.timestamp());
        }
        told.append(" -> ").append(came.isEmpty() ? "-" : String.join("  ", came)).append('\n');
      }
    }
    return told.toString();
  }

  public static void main(String[] arguments) {
    long seed = Long.parseLong(arguments[0]);
    int count = Integer.parseInt(arguments[1]);
    for (int number = 1; number <= count; ++number) {
      String title = "seed " + seed + ", topology " + number;
      try {
        System.out.println(new Drawn(seed * 100_000 + number).run(title, arguments[2]));
      } catch (RuntimeException refused) {
        Throwable cause = refused;
        while (cause.getCause() != null) cause = cause.getCause();
        System.out.println("# " + title + " is left out, the real one throws " + cause.toString().split("\n")[0] + "\n");
      }
      if (number % 50 == 0) System.err.println(number + " of " + count + " topologies");
    }
  }
}
