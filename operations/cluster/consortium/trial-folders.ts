/** Where `./agora up --consortium` keeps its marketplaces, and how other commands find them. */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { ClusterDirectory, openDirectory } from '../directory.ts'
import { runningSupervisor } from '../processes/running.ts'

export const trialNames = ['sud', 'nord', 'est', 'ouest'] as const

const folderOf = (dataDir: string, name: string): string => join(dataDir, 'consortium', name)

/** Throws UsageError if it belongs to another user. */
export function trialDirectory(dataDir: string, name: string): ClusterDirectory {
  return openDirectory(folderOf(dataDir, name))
}

/** Those that were ever started. */
export function trialDirectories(dataDir: string): ClusterDirectory[] {
  return trialNames
    .map((name) => folderOf(dataDir, name))
    .filter((path) => existsSync(path))
    .map((path) => openDirectory(path))
}

/** While a trial runs and no other cluster does, commands mean its first marketplace. */
export function firstOfTrial(dataDir: string): string | undefined {
  const trial = trialDirectories(dataDir)
  const isRunning = (directory: ClusterDirectory) => runningSupervisor(directory) !== undefined
  return trial.some(isRunning) && !isRunning(new ClusterDirectory(dataDir))
    ? trial[0]?.path
    : undefined
}
