"""PyMySQL: tour PORT. See ../README.md."""
import sys

import pymysql

with pymysql.connect(host="127.0.0.1", port=int(sys.argv[2]), user="root", password="test1357", database="mydb") as connection:
    cursor = connection.cursor()
    cursor.execute("create table python (id int auto_increment primary key, name varchar(9), data blob, paid decimal(5,2), seen datetime)")
    print(cursor.executemany("insert into python values (null, %s, %s, %s, %s)", [("값", b"\0\xff", 1.5, "2024-07-04"), (None,) * 4]))
    connection.commit()
    cursor.execute("delete from python")
    connection.rollback()
    cursor.execute("select * from python")
    print(cursor.fetchall(), connection.get_autocommit())
