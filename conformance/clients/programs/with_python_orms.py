"""SQLAlchemy, Alembic and Django against an empty database: with_python_orms.py URL. Fails at the first wrong result."""
import io
import sys
import uuid

import django
import pymysql
import sqlalchemy as sa
from alembic.autogenerate import compare_metadata
from alembic.migration import MigrationContext
from alembic.operations import Operations
from django.apps import apps
from django.conf import settings
from django.core.management import call_command
from sqlalchemy import orm


class Base(orm.DeclarativeBase):
    pass


class Customer(Base):
    __tablename__ = "customers"
    id = sa.Column(sa.Integer, primary_key=True)
    email = sa.Column(sa.String(50), unique=True)
    token = sa.Column(sa.Uuid, default=uuid.uuid4)
    created = sa.Column(sa.DateTime, server_default=sa.func.now())
    orders = orm.relationship("Order")


class Order(Base):
    __tablename__ = "orders"
    id = sa.Column(sa.Integer, primary_key=True)
    customer_id = sa.Column(sa.ForeignKey("customers.id"))
    price = sa.Column(sa.Numeric(10, 2))
    extra = sa.Column(sa.JSON)


def store_and_query(engine: sa.Engine) -> None:
    Base.metadata.create_all(engine)
    with orm.Session(engine) as session:
        ann = Customer(email="ann@shop", orders=[Order(price=price, extra={"k": price}) for price in range(1, 5)])
        session.add(ann)
        session.commit()
        totals = sa.select(Customer.email, sa.func.sum(Order.price)).join(Order).group_by(Customer.email)
        assert session.execute(totals.where(Customer.token == ann.token)).all() == [("ann@shop", 10)]


def poll_with_two_workers(engine: sa.Engine) -> None:
    batch = sa.select(Order.id).order_by(Order.id).limit(2).with_for_update(skip_locked=True)
    with engine.connect() as first, engine.connect() as second:
        assert first.scalars(batch).all() == [1, 2]
        assert second.scalars(batch).all() == [3, 4]
        assert second.execute(sa.update(Order).where(Order.id.in_([3, 4])).values(price=0)).rowcount == 2


def migrate_with_alembic(engine: sa.Engine) -> None:
    with engine.begin() as connection:
        context = MigrationContext.configure(connection)
        assert compare_metadata(context, Base.metadata) == []
        Operations(context).add_column("orders", sa.Column("note", sa.Text))
        assert [change[0] for change in compare_metadata(context, Base.metadata)] == ["remove_column"]


def use_django(url: sa.URL) -> None:
    pymysql.install_as_MySQLdb()
    database = {"ENGINE": "django.db.backends.mysql", "HOST": url.host, "PORT": url.port, "USER": url.username,
                "PASSWORD": url.password, "NAME": url.database}
    settings.configure(DATABASES={"default": database},
                       INSTALLED_APPS=[f"django.contrib.{app}" for app in ("contenttypes", "auth", "sessions")])
    django.setup()
    call_command("migrate", verbosity=0)
    users = apps.get_model("auth", "User").objects
    assert [users.create_user(name).id for name in ("ann", "Abe")] == [1, 2]
    assert users.filter(username__startswith="a").count() == 1
    assert users.filter(username__istartswith="a").count() == 2
    models = io.StringIO()
    call_command("inspectdb", "orders", stdout=models)
    assert "models.ForeignKey" in models.getvalue() and "models.JSONField" in models.getvalue(), models.getvalue()


def main() -> None:
    url = sa.make_url(sys.argv[1]).set(drivername="mysql+pymysql")
    engine = sa.create_engine(url)
    store_and_query(engine)
    poll_with_two_workers(engine)
    migrate_with_alembic(engine)
    use_django(url)


if __name__ == "__main__":
    main()
