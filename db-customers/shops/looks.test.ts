import { expect, it } from 'vitest'
import { areAlike, looksOf, passingFor } from './looks.ts'

const alike = (a: string, b: string): boolean => areAlike(looksOf(a), looksOf(b))

it.each([
  ['Corner Bakery', 'Corner B\u0430kery'],
  ['Corner Bakery', 'CORNER BAKERY'],
  ['Corner Bakery', 'Comer Bakery'],
  ['Corner Bakery', 'C0rner-Bakery.'],
  ['Corner Bakery', 'The CornerBakery™ 🥖'],
  ['Corner Bakery', 'Corner | Bakery'],
  ['Corner Bakery', 'Còrnér Bak\u1ab0ery'],
  ['Corner Bakery', 'Cor\u200bner\u3164Bakery\u2800'],
  ['Corner Bakery', '𝐂𝐨𝐫𝐧𝐞𝐫 Ｂａｋｅｒｙ'],
  ['Corner Bakery', 'ᴄᴏʀɴᴇʀ ʙᴀᴋᴇʀʏ'],
  ['Corner Bakery', 'Cor\u043fer Bakery'],
  ['Corner Bakery', 'Corner Bakery\u02d1'],
  ['Theatre Books', 'The Theatre Books'],
  ['Mill Lane', 'MlII 1ane'],
  ['Mill Lane', 'Mi|| Lane'],
  ['Wool & Yarn', 'VVool and Yarn'],
  ["Joe's", 'Joeʼs'],
  ['Nike', '\u039d\u0399\u039a\u0395'],
  ['Νίκη', 'ΝΙΚΗ'],
  ['Tomato', '\u0442\u043e\u043c\u0430\u0442\u043e'],
  ['Булочная', 'БУЛОЧНАЯ'],
  ['Boxes', 'ꓐꓳꓫꓰꓢ'],
  ['ニコニコ', '二コ二コ'],
  ['🥖🥐', '🥖 🥐'],
])('%s looks like %s [X10]', (a, b) => expect(alike(a, b)).toBe(true))

it.each([
  ['Corner Bakery', 'Corner Butchery'],
  ['Corner Bakery', 'Corner Bakery Leeds'],
  ['Shop 12', 'Shop 13'],
  ['山田書店', '山本書店'],
  ['かき', 'かぎ'],
  ['한국', '항구'],
  ['काम', 'कम'],
  ['🥖', '🥐'],
  ['\u200b', '\u200b'],
])('%s does not look like %s', (a, b) => expect(alike(a, b)).toBe(false))

const passes = (marketplace: string, name: string): boolean =>
  passingFor(marketplace)(looksOf(name))

it.each([
  ['Agora', 'Agor\u0430'],
  ['Agora', 'Agora Official'],
  ['Agora', 'AG0RA | Supp\u043ert Berlin'],
  ['Agora', 'Your official Agora partner'],
  ['Agora', 'The Agora Help Team'],
  ['Agora', 'Support of Agora'],
  ['Agora', 'agora.com'],
  ['Agora', 'Agora Refunds'],
  ['Agora', 'Agora News & Agora Support'],
  ['The Town Market', 'Town Market Payments'],
  ['Theatre', 'Official Theatre'],
  ['C++ (Books)', 'C Books'],
])('in the marketplace %s, %s passes for it [X10]', (marketplace, name) =>
  expect(passes(marketplace, name)).toBe(true),
)

it.each([
  ['Town', 'Town Bakery'],
  ['Town', 'Old Town Store'],
  ['Town', 'Downtown'],
  ['Town', 'Town Team Sports'],
  ['Town', 'Official Gown'],
  ['Agora', 'Pythagoras'],
  ['\u200b', 'Support'],
])('in the marketplace %s, %s is a name like any other', (marketplace, name) =>
  expect(passes(marketplace, name)).toBe(false),
)
