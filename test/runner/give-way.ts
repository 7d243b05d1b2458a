/** For tests that only compute. They would starve the commands of others until those time out. */
import { constants, setPriority } from 'node:os'

setPriority(constants.priority.PRIORITY_LOW)
