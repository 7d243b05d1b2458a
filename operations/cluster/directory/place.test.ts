import { cpSync, renameSync, rmSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { loadConfig } from '../../../platform/config.ts'
import { temporaryFolder } from '../../../platform/testing/temporary-folder.ts'
import { clusterConfig } from '../config.ts'
import { ClusterDirectory } from '../directory.ts'
import { refuseCopy } from './copy.ts'
import { isCopy, originalOf, renewPlace, takePlace } from './place.ts'

function record(directory: ClusterDirectory): void {
  const environment = { DATA_DIR: directory.path }
  directory.writeRecord({ supervisorPid: 1, startedAtUnixMs: 1, environment, processes: [] })
}

function start(directory: ClusterDirectory): void {
  directory.secret()
  renewPlace(directory)
  record(directory)
}

function copy(from: ClusterDirectory, to: ClusterDirectory): void {
  cpSync(from.path, to.path, { recursive: true, preserveTimestamps: true })
}

function twoPlaces(): [ClusterDirectory, ClusterDirectory] {
  const folder = temporaryFolder()
  const at = (name: string): ClusterDirectory => new ClusterDirectory(join(folder, name))
  return [at('live'), at('other')]
}

it('is no copy after restarts, through a link, or after a rename', () => {
  const [live, other] = twoPlaces()
  expect(isCopy(live)).toBe(false)
  start(live)
  start(live)
  symlinkSync(live.path, other.path)
  expect([isCopy(live), isCopy(other)]).toEqual([false, false])
  rmSync(other.path)
  renameSync(live.path, other.path)
  expect(isCopy(other)).toBe(false)
  // A new marketplace at the old path is not its original.
  start(live)
  expect([isCopy(live), isCopy(other)]).toEqual([false, false])
})

it('stays a copy when it is started, and when its original is deleted', () => {
  const [live, other] = twoPlaces()
  start(live)
  copy(live, other)
  start(other)
  expect([isCopy(live), isCopy(other)]).toEqual([false, true])
  expect(originalOf(other)?.path).toBe(live.path)
  rmSync(live.path, { recursive: true })
  start(other)
  expect(isCopy(other)).toBe(true)
})

it.each([
  ['over the files', false],
  ['in place of the folder', true],
])('notices an older copy that is put back %s', (_, isDeleted) => {
  const [live, other] = twoPlaces()
  start(live)
  copy(live, other)
  start(live)
  if (isDeleted) rmSync(live.path, { recursive: true })
  copy(other, live)
  expect(isCopy(live)).toBe(true)
})

it('notices the copy of a directory from before there were marks', () => {
  const [live, other] = twoPlaces()
  live.secret()
  record(live)
  copy(live, other)
  start(other)
  expect([isCopy(live), isCopy(other)]).toEqual([false, true])
})

it('makes a copy of the directory that a marketplace has left', () => {
  const [live, other] = twoPlaces()
  start(live)
  copy(live, other)
  takePlace(other)
  expect([isCopy(live), isCopy(other)]).toEqual([true, false])
})

const keys = { PICTURES_S3_ACCESS_KEY: 'access', PICTURES_S3_SECRET_KEY: 'secret' }

it.each([
  ['Stripe', { STRIPE_SECRET_KEY: 'sk_test_12345678', STRIPE_MARKETPLACE: 'shop' }],
  ['pictures', { PICTURES_S3_URL: 'http://127.0.0.1:9/pictures', ...keys }],
  ['emails', { SMTP_URL: 'smtp://127.0.0.1:9', MAIL_FROM: 'shop@shop.example' }],
  ['broker', { MQTT_URL: 'mqtt://127.0.0.1:9' }],
  ['public address', { PUBLIC: 'yes' }],
])("refuses only a copy that would use the marketplace's %s [Y22]", (name, settings) => {
  const [live, other] = twoPlaces()
  start(live)
  copy(live, other)
  const configWith = (more: object) =>
    loadConfig(clusterConfig, { CLUSTER_SECRET: live.secret(), ...more })
  expect(() => refuseCopy(other, configWith(settings))).toThrow(name)
  expect(() => refuseCopy(live, configWith(settings))).not.toThrow()
  expect(() => refuseCopy(other, configWith({}))).not.toThrow()
})
