import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { config } from '../../src/core';
import { extended, lastCrossing } from '../../src/pages/products/curve_lines';
import { type Product, toldApart } from '../../src/pages/products/data';
import { type Design, faultsOf, fileOf, listFilesOf, parseRatio } from '../../src/pages/products/design';
import { addLiability, arrange, fitCases, takenBy } from '../../src/pages/products/design_structure';

Object.assign(config, { currency: 'CNY', minor_digits: 2 });

const example = (name: string): Design => JSON.parse(readFileSync(`examples/products/${name}.json`, 'utf8'));
const curve = (...corners: [number, number][]) => corners.map(([expense_fen, payout_fen]) => ({ expense_fen, payout_fen }));

test('the form finds no fault in an example, and saves it unchanged', () => {
  for (const name of ['tyynb-2023', 'residents-shanghai', 'employees', 'students', 'million-medical', 'group-outpatient']) {
    assert.deepEqual([...faultsOf(example(name))], [], name);
    assert.deepEqual(JSON.parse(fileOf(example(name), example(name))), example(name), name);
  }
  assert.deepEqual(listFilesOf(example('students')), ['list-critical-illnesses.json']);
});

test('a changed value loses its source, and the others keep theirs', () => {
  const design = example('tyynb-demo-2026');
  Object.assign(design.liabilities[1] ?? {}, { limit: '500000.00' });
  const { provenance }: Design = JSON.parse(fileOf(design, example('tyynb-demo-2026')));
  const kinds = (path: string) => provenance.filter((one) => one.path === path).map((one) => one.kind);
  assert.deepEqual([kinds('liabilities/2/limit'), kinds('liabilities/3/limit')], [['assumed'], ['given']]);
});

test('a fault names its field', () => {
  const design = { ...example('tyynb-demo-2026'), total_limit: '800000.00' };
  Object.assign(design.groups[0]?.tiers?.[1] ?? {}, { above: '6000.00', ratio: '1.2' });
  const paths = ['groups/1/tiers/1/above', 'groups/1/tiers/1/ratio', 'liabilities/1/limit', 'liabilities/2/limit'];
  assert.deepEqual([...faultsOf(design).keys()], paths);
});

test('amounts of classes and groups follow their liabilities', () => {
  const design = example('full-indemnity');
  addLiability(design, false);
  addLiability(design, true);
  const takers = () => design.liabilities.map((one) => takenBy(design, one)?.id);
  assert.deepEqual(takers(), [undefined, undefined, undefined], 'the first one leaves some codes to the second');
  Object.assign(design.liabilities[0] ?? {}, { not_covered: [] });
  assert.deepEqual(takers(), [undefined, 1, undefined]);
  const limits = [1, 2, 3].map((liability) => ({ liability, amount: `${liability}.00` }));
  const deductibles = [1, 2].map((group) => ({ group, amount: `${group}.00` }));
  design.classes = [{ id: 0, name: design.name, limits, deductibles }];
  arrange(design, design.liabilities.slice(1).reverse());
  const file: Design = JSON.parse(fileOf(design, example('full-indemnity')));
  assert.deepEqual(
    file.liabilities.map((one) => `${one.id} ${one.name.en} ${one.group}`),
    ['1 Coverage 3 0', '2 Coverage 2 1'],
  );
  assert.deepEqual(
    file.classes?.[0]?.limits?.map((one) => `${one.liability} ${one.amount}`),
    ['2 2.00', '1 3.00'],
  );
  assert.deepEqual(file.classes?.[0]?.deductibles, [{ group: 1, amount: '2.00' }]);
  assert.ok(!file.provenance.some(({ path }) => /^(groups.2|liabilities.(3|1.base|1.group))/.test(path)));
});

test('sublimits follow their liabilities, and cases their tiers', () => {
  const design = example('million-medical');
  for (const group of design.groups) {
    group.tiers?.push({ above: '50000.00', ratio: '0.9' });
    fitCases(group);
  }
  assert.deepEqual(design.groups[0]?.cases?.[0]?.ratios, ['0.6', '0.9']);
  arrange(design, design.liabilities.slice(1));
  const file: Design = JSON.parse(fileOf(design, example('million-medical')));
  assert.deepEqual(file.sublimits, [{ liabilities: [1], per: 'month', payout: '50000.00' }]);
  assert.ok(!file.provenance.some(({ path }) => /cases|items/.test(path)));
});

test('the file has the terms that the form shows', () => {
  const design = example('full-indemnity');
  const open = { system: 'own', first: '', last: '' };
  design.excluded_diagnoses = [open, { ...open, first: 'Z' }, { system: '', first: 'O80' }];
  design.pre_existing = [{ system: '', first: 'C00', last: 'C97' }];
  for (const one of design.groups) one.pre_existing_tiers = one.tiers;
  addLiability(design, true);
  arrange(design, design.liabilities.slice(1));
  addLiability(design, false);
  assert.equal(faultsOf(design).size, 0);
  const file: Design = JSON.parse(fileOf(design, example('full-indemnity')));
  assert.equal(file.excluded_diagnoses.map(({ first, last }) => `${first}-${last}`).join(), '-,Z-,O80-O80');
  assert.deepEqual([file.groups.length, file.pre_existing], [1, undefined]);
});

test('a percentage is read exactly or refused', () => {
  assert.deepEqual(['70', '７０.５ ％', '0.0001%', '100%', '57%', '0.8%', '0'].map(parseRatio), [
    '0.7',
    '0.705',
    '0.000001',
    '1',
    '0.57',
    '0.008',
    '0',
  ]);
  for (const typed of ['', '-5', '1e2', '0.00001', '70%%', '0.8', '1']) assert.equal(parseRatio(typed), null, typed);
});

test('a shorter curve goes on to its limit, and two curves cross once', () => {
  const short = curve([0, 0], [100, 0], [500, 360]);
  assert.deepEqual(extended(short, 1000, 9000).slice(3), curve([1000, 810]));
  assert.deepEqual(extended(short, 1000, 450).slice(3), curve([600, 450], [1000, 450]));
  const tiers = curve([0, 0], [6000, 0], [20_000, 2800], [100_000, 66_800]);
  assert.deepEqual(lastCrossing(tiers, curve([0, 0], [12_000, 0], [100_000, 61_600])), { expense: 48_000, higher: 0 });
  assert.equal(lastCrossing(tiers, tiers), undefined);
});

test('only products that share a name get their number', () => {
  const named = (product: string, ...names: string[]) =>
    ({ product, versions: names.map((en) => ({ name: { zh: en, en } })) }) as Product;
  const products = toldApart([named('aaaaaaaa11', 'Care'), named('bbbbbbbb22', 'Care'), named('cccccccc33', 'Own', 'Own')]);
  assert.deepEqual(
    products.flatMap(({ versions }) => versions.map(({ name }) => name?.en)),
    ['Care · aaaaaaaa', 'Care · bbbbbbbb', 'Own', 'Own'],
  );
});
