/** The cluster page: all database groups at work, drawn from what their members record. */
import { Activity, Crown, RefreshCw, Store } from 'lucide-preact'
import { pagesOf, startSite } from '../kit/frame.tsx'
import { ClusterPage } from './cluster.tsx'
import { RaftRules, SequencerRules } from './rules.tsx'
import { settings } from './server.ts'
import './cluster.css'
import './ring.css'

const pages = pagesOf('cluster', [
  { path: '/', page: ClusterPage, link: { text: 'Cluster', icon: Activity } },
  { path: '/docs/raft.md', page: RaftRules, link: { text: 'Raft', icon: Crown } },
  {
    path: '/docs/sequencer.md',
    page: SequencerRules,
    link: { text: 'Sequencer', icon: RefreshCw },
  },
])

const toShop = (
  <a class="button" href={settings.shopUrl} target="_blank" rel="noreferrer">
    <Store size={18} /> Shop
  </a>
)

startSite({ name: 'Cluster', pages, end: toShop })
