// mysql2, TypeORM, Sequelize and Knex against an empty database: with_node_orms.js URL. Fails at the first wrong result.
const assert = require('node:assert/strict');
const knex = require('knex');
const mysql = require('mysql2/promise');
const {DataTypes, Sequelize} = require('sequelize');
const {DataSource, EntitySchema} = require('typeorm');

const url = process.argv[2];

async function useMysql2() {
  const connection = await mysql.createConnection({uri: url, charset: 'utf8mb4_unicode_ci'});
  await connection.query('create table t (id int primary key)');
  await connection.execute('insert into t values (?), (?), (?)', [1, 2, 3]);
  assert.deepEqual((await connection.execute('select id from t order by id limit ? offset ?', [1, 1]))[0], [{id: 2}]);
  const [nested] = await connection.query({sql: 'select * from (select @@collation_connection as c) as A', nestTables: true});
  assert.equal(nested[0].A.c, 'utf8mb4_unicode_ci');
  await connection.end();
}

async function useTypeorm() {
  const columns = {id: {type: 'int', primary: true, generated: true}, name: {type: 'varchar'}, at: {type: 'datetime', createDate: true}};
  // The second start compares the entity with the table that the first one made.
  for (const start of [1, 2]) {
    const entities = [new EntitySchema({name: 'person', columns})];
    const source = await new DataSource({url, type: 'mariadb', synchronize: true, entities}).initialize();
    assert.equal((await source.getRepository('person').save({name: 'Ann'})).id, start);
    assert.equal(await source.getRepository('person').countBy({name: 'Ann'}), start);
    await source.destroy();
  }
}

async function useSequelize() {
  const sequelize = new Sequelize(url, {logging: false});
  const id = {type: DataTypes.UUID, defaultValue: DataTypes.UUIDV4, primaryKey: true};
  const Pet = sequelize.define('pet', {id, name: DataTypes.STRING});
  await sequelize.sync();
  await sequelize.sync({alter: true});
  for (const isNew of [true, false]) assert.equal((await Pet.findOrCreate({where: {name: 'Rex'}}))[1], isNew);
  await sequelize.close();
}

async function useKnex() {
  const up = database => database.schema.createTable('notes', table => {
    table.increments();
    table.timestamps(true, true);
  });
  const migrationSource = {getMigrations: async () => ['1'], getMigrationName: name => name, getMigration: async () => ({up, down() {}})};
  const database = knex({client: 'mysql2', connection: url});
  assert.deepEqual(await database.migrate.latest({migrationSource}), [1, ['1']]);
  await database.destroy();
}

useMysql2().then(useTypeorm).then(useSequelize).then(useKnex);
