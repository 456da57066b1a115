// Prints how far ahead of UTC Java takes each zone of a recording to be, wherever that changes from
// 2024 to 2026; for Korea from 1962 on.
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.TimeZone;

public class Zones {
  public static void main(String[] given) throws Exception {
    for (var line : Files.readAllLines(Path.of(given[0]))) {
      var name = line.split(" ")[0];
      var zone = TimeZone.getTimeZone(name);
      var first = name.equals("Asia/Seoul") ? "1962" : "2024";
      long end = Instant.parse("2027-01-01T00:00:00Z").getEpochSecond();
      long at = Instant.parse(first + "-01-01T00:00:00Z").getEpochSecond();
      System.out.print(name);
      for (int before = -1; at < end; at += 1800) {
        int offset = zone.getOffset(at * 1000) / 1000;
        if (offset != before)
          System.out.print(" " + at + " " + offset);
        before = offset;
      }
      System.out.println();
    }
  }
}
