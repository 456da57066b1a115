import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.StringReader;
import java.math.BigDecimal;
import java.sql.*;
import java.util.Arrays;

/** MariaDB's JDBC driver: produce URL TABLE | consume URL TABLE | tour URL. See ../README.md. */
public class WithJdbc {
  public static void main(String[] words) throws Exception {
    if (words[0].equals("produce")) {
      produce(words[1], words[2]);
      return;
    }
    try (Connection connection = DriverManager.getConnection(words[1])) {
      if (words[0].equals("tour")) tour(connection);
      else print(connection.createStatement().executeQuery("select v from " + words[2]));
    }
  }

  static void produce(String url, String table) throws Exception {
    BufferedReader lines = new BufferedReader(new InputStreamReader(System.in));
    Connection connection = null;
    for (String line = lines.readLine(); line != null; ) {
      try {
        if (connection == null) connection = DriverManager.getConnection(url);
        PreparedStatement insert = connection.prepareStatement("replace into " + table + " values (?)");
        insert.setString(1, line);
        insert.execute();
        System.out.println(line);
        line = lines.readLine();
      } catch (SQLException lost) {
        connection = null;
        Thread.sleep(100);
      }
    }
  }

  static void print(ResultSet rows) throws SQLException {
    while (rows.next()) {
      Object[] cells = new Object[rows.getMetaData().getColumnCount()];
      for (int at = 0; at < cells.length; at++) {
        Object cell = rows.getObject(at + 1);
        cells[at] = cell instanceof byte[] || cell instanceof Blob ? Arrays.toString(rows.getBytes(at + 1)) : cell;
      }
      System.out.println(cells.length == 1 ? cells[0] : Arrays.toString(cells));
    }
  }

  static void tour(Connection connection) throws SQLException {
    Statement statement = connection.createStatement();
    statement.execute("drop table if exists jdbc");
    statement.execute("create table jdbc (id bigint auto_increment primary key, t tinyint, u int unsigned, d decimal(8,2), f float,"
        + " r double, s varchar(20) unique, x text, b varbinary(9), day date, clock time(3), moment datetime(6), yes bool)");
    PreparedStatement insert = connection.prepareStatement("insert into jdbc values (null,?,?,?,?,?,?,?,?,?,?,?,?)",
        Statement.RETURN_GENERATED_KEYS);
    Object[] values = {(byte) -3, 4000000000L, new BigDecimal("-12.50"), 1.5f, 0.1, "한글 'x'", "", new byte[] {0, -1},
        Date.valueOf("2024-02-29"), Time.valueOf("03:04:05"), Timestamp.valueOf("2024-07-04 03:33:58.000123"), true};
    for (int at = 0; at < values.length; at++) insert.setObject(at + 1, values[at]);
    insert.setCharacterStream(7, new StringReader("from a stream"));
    System.out.println(insert.executeUpdate());
    print(insert.getGeneratedKeys());
    try {
      insert.setString(7, "again");
      insert.executeUpdate();
    } catch (SQLException refused) {
      System.out.println(refused.getErrorCode() + " " + refused.getSQLState() + " " + refused.getClass().getSimpleName());
    }
    for (int batch = 0; batch < 2; batch++) {
      for (int at = 0; at < values.length; at++) insert.setObject(at + 1, null);
      insert.addBatch();
    }
    System.out.println(insert.executeBatch().length);

    PreparedStatement select = connection.prepareStatement("select * from jdbc where id >= ? order by id limit ?");
    select.setInt(1, 1);
    select.setInt(2, 1);
    ResultSet rows = select.executeQuery();
    ResultSetMetaData columns = rows.getMetaData();
    for (int at = 1; at <= columns.getColumnCount(); at++) {
      System.out.println(columns.getColumnLabel(at) + " " + columns.getColumnTypeName(at) + " " + columns.getPrecision(at) + " "
          + columns.getScale(at) + " " + columns.isNullable(at) + " " + columns.isAutoIncrement(at));
    }
    print(rows);

    connection.setAutoCommit(false);
    System.out.println(statement.executeUpdate("update jdbc set t = -3"));
    Savepoint before = connection.setSavepoint();
    statement.executeUpdate("delete from jdbc");
    connection.rollback(before);
    connection.commit();
    print(statement.executeQuery("select count(*), sum(t), max(s) from jdbc"));
    System.out.println(connection.getTransactionIsolation() + " " + connection.isValid(5) + " " + connection.getCatalog());
    DatabaseMetaData about = connection.getMetaData();
    System.out.println(about.getDatabaseProductName() + " " + about.getDatabaseMajorVersion() + "." + about.getDatabaseMinorVersion());
    for (ResultSet each = about.getTables("mydb", null, "jdbc", new String[] {"TABLE"}); each.next(); )
      System.out.println(each.getString("TABLE_NAME"));
    for (ResultSet each = about.getColumns("mydb", null, "jdbc", "%"); each.next(); )
      System.out.println(each.getString("COLUMN_NAME") + " " + each.getString("TYPE_NAME") + " " + each.getInt("COLUMN_SIZE"));
    for (ResultSet each = about.getPrimaryKeys("mydb", null, "jdbc"); each.next(); )
      System.out.println(each.getString("COLUMN_NAME"));
  }
}
