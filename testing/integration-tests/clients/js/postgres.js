// Queries the topic `orders` through the PostgreSQL port with node-postgres. Usage: postgres.js URL
'use strict';
const assert = require('assert/strict');
const path = require('path');
const cache = path.join(process.env.CHRONIK_CACHE || path.join(process.env.HOME, '.cache/chronik'), 'js', 'package.json');
const { Pool } = require('module').createRequire(cache)('pg');

async function main() {
  const pool = new Pool({ connectionString: `${process.argv[2]}?user=ann`, max: 1 });
  const rows = async (query, values) => (await pool.query(query, values)).rows;
  assert.deepEqual(await rows('SELECT id::int, amount, tags, "to", _timestamp FROM orders WHERE id = $1', [1]), [
    { id: 1, amount: 1.5, tags: ['x'], to: { zip: 1 }, _timestamp: new Date('2026-01-01T00:00:30Z') },
  ]);
  const counted = { name: 'counted', text: 'SELECT count(*) FROM orders WHERE id = ANY($1) AND country <> ALL($2)' };
  assert.deepEqual(await rows(counted, [[1, 3], ['a b']]), [{ count: '1' }]);
  assert.deepEqual(await rows(counted, [[], []]), [{ count: '0' }]);
  assert.deepEqual(await rows('SELECT $1::int[] AS list', [[1, null]]), [{ list: [1, null] }]);
  assert.deepEqual(await rows('SELECT count(*) FROM orders WHERE amount > $1', [1.6]), [{ count: '2' }]);
  await assert.rejects(rows('SELECT id FROM orders WHERE id > $1', [1.6]), { code: '22P02' });
  await pool.end();
}

main();
