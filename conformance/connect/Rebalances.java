import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.*;
import org.apache.kafka.common.utils.LogContext;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.connect.runtime.distributed.IncrementalCooperativeAssignor;
import org.apache.kafka.connect.runtime.distributed.WorkerCoordinator.ConnectorsAndTasks;
import org.apache.kafka.connect.storage.ClusterConfigState;
import org.apache.kafka.connect.util.ConnectorTaskId;

/**
 * Gives Kafka's own cooperative assignor drawn histories: workers come and go, connectors come and grow, time passes.
 * "== DELAY" begins one; a round is "NOW COMPLETED MEMBERS TASKS... => DELAY CONNECTORS/TASKS..." with what each member
 * holds afterwards. Which of equal tasks moves follows Java's hashes, so only their numbers are told.
 */
public class Rebalances {
  static long now;

  public static void main(String[] arguments) throws Exception {
    for (int seed = 0; seed < 100; ++seed) play(new Random(seed * 7919L));
  }

  static void play(Random draw) throws Exception {
    int longest = new int[] {0, 1000, 300_000, 300_000}[draw.nextInt(4)];
    Time clock = (Time) Proxy.newProxyInstance(Time.class.getClassLoader(), new Class<?>[] {Time.class}, (a, b, c) -> now);
    var assignor = new IncrementalCooperativeAssignor(new LogContext(), clock, longest);
    Method assign = assignor.getClass().getDeclaredMethod("performTaskAssignment", ClusterConfigState.class, int.class, int.class, Map.class);
    assign.setAccessible(true);
    var delay = assignor.getClass().getDeclaredField("delay");
    delay.setAccessible(true);
    var connectors = new TreeMap<String, Set<Object>>(Map.of("a", new HashSet<>()));
    var tasks = new TreeMap<String, Set<Object>>(Map.of("a", new HashSet<>()));
    var counts = new TreeMap<String, Integer>();
    char next = 'b';
    now = 1;
    System.out.println("== " + longest);
    for (int generation = 1; generation <= 25; ++generation) {
      now += draw.nextInt(3) == 0 ? delay.getInt(assignor) : draw.nextInt(2000);
      int deed = draw.nextInt(10);
      if (deed < 2 && next <= 'o' && tasks.size() < 5) {
        for (var each : List.of(connectors, tasks)) each.put("" + next, new HashSet<>());
        ++next;
      } else if (deed == 2 && tasks.size() > 1) {
        String gone = new ArrayList<>(tasks.keySet()).get(draw.nextInt(tasks.size()));
        for (var each : List.of(connectors, tasks)) each.remove(gone);
      } else if (deed < 5) {
        counts.merge("c" + Math.min(draw.nextInt(6), counts.size()), draw.nextInt(4), Integer::sum);
      }
      int completed = draw.nextInt(25) == 0 ? 0 : generation - 1;
      Object round = assign.invoke(assignor, snapshot(counts), completed, generation, held(connectors, tasks));
      var line = new StringBuilder(now + " " + completed + " " + String.join("", tasks.keySet()));
      for (int count : counts.values()) line.append(" " + count);
      line.append(" => " + delay.getInt(assignor));
      for (String member : tasks.keySet()) {
        follow(round, "Connectors", member, connectors.get(member));
        follow(round, "Tasks", member, tasks.get(member));
        line.append(" " + connectors.get(member).size() + "/" + tasks.get(member).size());
      }
      System.out.println(line);
    }
  }

  static ClusterConfigState snapshot(Map<String, Integer> counts) {
    var configs = new TreeMap<String, Map<String, String>>();
    for (String name : counts.keySet()) configs.put(name, Map.of());
    return new ClusterConfigState(0, null, counts, configs, Map.of(), Map.of(), Map.of(), Map.of(), Set.of(), Set.of());
  }

  @SuppressWarnings("unchecked")
  static Map<String, ConnectorsAndTasks> held(Map<String, Set<Object>> connectors, Map<String, Set<Object>> tasks) {
    var all = new HashMap<String, ConnectorsAndTasks>();
    for (String member : tasks.keySet()) {
      all.put(member, new ConnectorsAndTasks.Builder().with(new ArrayList<>((Set<String>) (Set<?>) connectors.get(member)),
          new ArrayList<>((Set<ConnectorTaskId>) (Set<?>) tasks.get(member))).build());
    }
    return all;
  }

  static void follow(Object round, String kind, String member, Set<Object> work) throws Exception {
    for (String change : List.of("Revoked", "Assigned")) {
      Method ask = round.getClass().getMethod("newly" + change + kind, String.class);
      ask.setAccessible(true);
      var jobs = (Collection<?>) ask.invoke(round, member);
      if (change.equals("Revoked")) work.removeAll(jobs); else work.addAll(jobs);
    }
  }
}
