"""Scripts of one session that asks about three small tables: joins, groups, subqueries, unions, expressions."""

WORDS = ["'a'", "'A'", "'b'", "'ab'", "''", "'b '", "'가'", "'10'", "'9'"]
COLUMNS = {"number": ["id", "n", "m"], "exact": ["d"], "text": ["s"], "day": ["t"]}


class Queries:
    def __init__(self, draw):
        self.draw = draw
        self.aliases = 0

    def literal(self, kind):
        draw = self.draw
        return {"number": str(draw.randint(-1, 5)), "exact": f"{draw.randint(-200, 500) / 100:.2f}",
                "text": draw.choice(WORDS), "day": f"'2024-0{draw.randint(1, 3)}-{draw.choice([1, 15, 28]):02}'"}[kind]

    def column(self, tables, kind):
        return f"{self.draw.choice(tables)}.{self.draw.choice(COLUMNS[kind])}"

    def value(self, tables, kind, depth=2):
        draw = self.draw
        if depth == 0 or draw.random() < 0.5:
            return self.column(tables, kind)
        of = lambda other: lambda: self.value(tables, other, depth - 1)
        same, number, exact, text, day = map(of, [kind, "number", "exact", "text", "day"])
        holds = lambda: self.condition(tables, depth - 1)
        forms = [lambda: f"coalesce({same()}, {same()})", lambda: f"if({holds()}, {same()}, {same()})",
                 lambda: f"case when {holds()} then {same()} end", lambda: f"nullif({same()}, {same()})"]
        forms += {
            "number": [lambda: f"({number()} {draw.choice(['+', '-', '*', '%', 'div'])} {number()})",
                       lambda: f"char_length({text()})", lambda: f"month({day()})", lambda: f"datediff({day()}, {day()})",
                       lambda: f"floor({exact()})", lambda: f"greatest({number()}, {number()})", lambda: f"({holds()})",
                       lambda: self.literal(kind) + " + 0", lambda: self.subquery(tables, "max({})", kind, depth - 1),
                       lambda: self.subquery(tables, "count({})", "text", depth - 1)],
            "exact": [lambda: f"({exact()} {draw.choice('+-*')} {draw.choice([number, exact])()})",
                      lambda: f"round({exact()}, 1)", lambda: f"abs({exact()})", lambda: f"truncate({exact()}, 1)"],
            "text": [lambda: f"concat({text()}, {draw.choice([text, number, exact, day])()})", lambda: f"upper({text()})",
                     lambda: f"left({text()}, {number()})", lambda: f"replace({text()}, 'a', 'xy')"],
            "day": [lambda: f"date_add({day()}, interval {number()} {draw.choice(['day', 'month'])})",
                    lambda: f"last_day({day()})"]}[kind]
        return draw.choice(forms)()

    def table(self):
        self.aliases += 1
        name = self.draw.choice(["a", "b", "c", "v", "(select * from a where n > 1)"])
        return f"{name} x{self.aliases}", f"x{self.aliases}"

    def subquery(self, outer, item, kind, depth):
        table, alias = self.table()
        where = self.condition([alias, alias, self.draw.choice(outer)], depth)
        return f"(select {item.format(self.column([alias], kind))} from {table} where {where})"

    def condition(self, tables, depth=2):
        draw = self.draw
        kind = draw.choice(["number", "number", "number", "exact", "text", "day"])
        left, sign = self.value(tables, kind, max(depth - 1, 0)), draw.choice(["=", "=", "<", ">=", "<>"])
        negated = draw.choice(["", "not "])
        forms = [lambda: f"{left} {sign} {self.literal(kind)}", lambda: f"{left} {sign} {self.column(tables, kind)}",
                 lambda: f"{left} is {negated}null", lambda: f"{left} <=> {self.column(tables, kind)}",
                 lambda: f"{left} {negated}in ({self.literal(kind)}, {self.literal(kind)})",
                 lambda: f"{left} {negated}between {self.literal(kind)} and {self.column(tables, kind)}",
                 lambda: f"{self.column(tables, 'text')} {negated}like '{draw.choice(['a%', '_', '%b'])}'"]
        if depth > 0:
            inner = lambda: self.subquery(tables, "{}", kind, depth - 1)
            forms += [lambda: f"({self.condition(tables, depth - 1)} {draw.choice(['and', 'or'])} "
                              f"{self.condition(tables, depth - 1)})",
                      lambda: f"{left} {negated}in {inner()}", lambda: f"({negated}exists {inner()})"]
        return draw.choice(forms)()

    def source(self):
        text, alias = self.table()
        tables = [alias]
        for _ in range(self.draw.choice([0, 0, 1, 1, 2])):
            table, alias = self.table()
            on = f"{self.column([alias], 'number')} = {self.column(tables, 'number')}"
            tables.append(alias)
            text += f" {self.draw.choice(['join', 'left join', 'left join', 'right join'])} {table} on {on}"
            if self.draw.random() < 0.3:
                text += f" and {self.condition(tables, 0)}"
        if self.draw.random() < 0.6:
            text += f" where {self.condition(tables)}"
        return text, tables

    def query(self):
        """Where equal texts may be spelled differently, which spelling is shown is up to the optimiser: not asked."""
        draw = self.draw
        source, tables = self.source()
        countable = lambda: draw.choice(["number", "number", "exact", "day"])
        form = draw.random()
        if form < 0.45:
            keys = ", ".join(f"{alias}.id" for alias in tables)
            items = ", ".join(self.value(tables, draw.choice(list(COLUMNS))) for _ in range(draw.randint(1, 2)))
            return f"select {items} from {source} order by {keys} limit 6"
        if form < 0.8:
            amount = lambda: self.value(tables, draw.choice(["number", "exact"]), 1)
            total = lambda: draw.choice(["count(*)", f"count(distinct {self.column(tables, 'text')})", f"sum({amount()})",
                                         f"avg({amount()})", f"min({self.column(tables, countable())})"])
            if draw.random() < 0.25:
                return f"select {total()}, {total()} from {source}"
            having = f" having count(*) {draw.choice('<>')} {draw.randint(1, 3)}" if draw.random() < 0.3 else ""
            return f"select {self.value(tables, countable(), 1)} k, {total()} from {source} group by k{having} order by k"
        kind = countable()
        first = f"{self.value(tables, kind, 1)} from {source}"
        if form < 0.87:
            return f"select distinct {first} order by 1 desc"
        source, tables = self.source()
        return (f"select {first} {draw.choice(['union', 'union all', 'except', 'intersect'])} "
                f"select {self.value(tables, kind, 1)} from {source} order by 1 limit 8")

    def change(self):
        table, other = self.draw.sample("abc", 2)
        return self.draw.choice([
            f"update {table} set m = {self.value([table], 'number', 0)} + 1 where {self.condition([table], 1)}",
            f"delete from {table} where id > 3 and {self.condition([table], 1)}",
            f"insert ignore into {table} select id + 1, n, m, d, s, t from {other} where {self.condition([other], 0)}",
            f"update {table} join {other} on {other}.id = {table}.n set {table}.d = {other}.d"])


def queries(draw):
    """Joins, groups, subqueries and unions over small tables with NULLs."""
    asking = Queries(draw)
    cell = lambda kind: "null" if draw.random() < 0.2 else asking.literal(kind)
    for table in "abc":
        yield 1, f"create table {table} (id int primary key, n int, m int, d decimal(6,2), s varchar(8), t date)"
        rows = [", ".join([str(key), *map(cell, ["number", "number", "exact", "text", "day"])])
                for key in range(1, draw.randint(2, 7))]
        yield 1, f"insert into {table} values " + ", ".join(f"({row})" for row in rows)
    yield 1, "create view v as select id, m n, n m, d, s, t from b where id <> 2"
    for _ in range(60):
        asking.aliases = 0
        yield 1, asking.change() if draw.random() < 0.08 else asking.query()
