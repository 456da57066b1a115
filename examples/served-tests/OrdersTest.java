import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A test with MariaDB's own driver, a fault and a verdict. It needs fixtures/java/Logquake.java. */
class OrdersTest {
  @RegisterExtension Logquake platform = new Logquake();

  private Connection connect() throws SQLException {
    return DriverManager.getConnection(platform.getJdbcUrl(), platform.getUsername(), platform.getPassword());
  }

  @Test
  void onlyCommittedOrdersOutliveTheServer() throws Exception {
    Connection first = connect();
    first.createStatement().execute("create table orders (id int primary key)");
    first.setAutoCommit(false);
    first.createStatement().execute("insert into orders values (1)");
    first.commit();
    first.createStatement().execute("insert into orders values (2)");

    platform.ctl("kill database-1");
    assertThrows(SQLException.class, first::commit);
    platform.ctl("start database-1");
    platform.ctl("sleep 1s");

    try (Connection second = connect()) {
      ResultSet rows = second.createStatement().executeQuery("select group_concat(id) from orders");
      rows.next();
      assertEquals("1", rows.getString(1));
    }
  }
}
