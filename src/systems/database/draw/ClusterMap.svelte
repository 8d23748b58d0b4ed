<script lang="ts">
// Draws the distributed database as machines, with balances on the servers that store them and
// transfers that travel between them. It has no controls unless callbacks are passed; all controls
// then share one tab stop.
import type { Snippet } from 'svelte';
import { foldLabels } from '../../../kit/draw/fold-labels.ts';
import Machine from '../../../kit/draw/Server.svelte';
import { machineName } from '../../../kit/text/names.ts';
import { rovingStop } from '../../../kit/ui/roving-stop.ts';
import type { MessageView } from '../../raft/projection/network.ts';
import type { NodeView } from '../../raft/projection/node.ts';
import { leadersOf, nodeOf } from '../../raft/projection/state.ts';
import type { DatabaseState, TransactionName } from '../state.ts';
import type { Transfer } from '../transfers.ts';
import { accountRanges } from './balances.ts';
import Cables from './Cables.svelte';
import Client from './Client.svelte';
import CoordinatorLog from './CoordinatorLog.svelte';
import { type Cargo, cargoOf } from './cargo.ts';
import { cutsText } from './cuts-text.ts';
import Flights from './Flights.svelte';
import type { Highlight } from './highlight.ts';
import { COORDINATOR_WIDTH, type Place, placesOf, ROWS } from './layout.ts';
import Replicas, { type ReplicaName } from './Replicas.svelte';

interface Props {
  state: DatabaseState;
  /** The state for the messages, if the machines are redrawn less often. */
  traffic?: DatabaseState;
  nowTicks: number;
  /** Each client's latest transfer, which labels its screen and its coins. */
  transfers?: readonly Transfer[];
  /** The clients and storage servers to draw. All of them by default. */
  clients?: readonly number[];
  storage?: readonly number[];
  showsHousekeeping?: boolean;
  /** Shows slow disks and cut cables only for the selected machine. */
  hidesFaults?: boolean;
  /** Set for reduced motion. */
  isStill?: boolean;
  /** Set during continuous playback, to reuse the elements that draw messages. */
  reusesElements?: boolean;
  /** Set during a zoom, to mark the selected machine and a followed transfer. */
  highlight?: Highlight;
  /** Draws a shorter map, with only the highlighted accounts. */
  isCompact?: boolean;
  /** Draws the whole map with shorter rows on a phone. */
  isShort?: boolean;
  /** The servers that are down although their machines have power. */
  killed?: readonly number[];
  /** Returns the leader that a client uses. By default, every client uses the newest one. */
  leaderOf?: (client: number) => number | undefined;
  /** Returns phrases that end a server's description for screen readers. */
  detailsOf?: (node: number) => readonly string[];
  /** Replaces the contents of each storage server. */
  inside?: Snippet<[node: number]>;
  /** Replaces the contents of each coordinator. */
  insideCoordinator?: Snippet<[node: number]>;
  /** Replaces the drawing of each client. */
  client?: Snippet<[node: number]>;
  /** Replaces the label of each message. Returning undefined hides the message. */
  carries?: (message: MessageView) => string | undefined;
  /** Corrects what a message is drawn as. */
  amendCargo?: (message: MessageView, cargo: Cargo) => Cargo;
  /** Names the machines in the cables' tooltips and in the servers' descriptions. */
  nameOf?: (node: number) => string;
  selected?: number | undefined;
  picked?: ReplicaName | undefined;
  /** Drawn over the map, next to the selected machine or the picked replica's server. */
  menu?: Snippet<[place: Place]>;
  onselect?: ((node: number) => void) | undefined;
  onpick?: (replica: ReplicaName | undefined) => void;
  onplace?: (node: number) => void;
  oncable?: (between: readonly [number, number], isCut: boolean) => void;
  onfollow?: (transaction: TransactionName) => void;
}
let {
  state: database,
  traffic,
  nowTicks,
  transfers = [],
  clients = database.cluster.clients,
  storage,
  showsHousekeeping = false,
  hidesFaults = false,
  isStill = false,
  reusesElements = false,
  highlight,
  isCompact = false,
  isShort = false,
  killed = [],
  leaderOf,
  detailsOf,
  inside,
  insideCoordinator,
  client,
  carries,
  amendCargo,
  nameOf = machineName,
  selected,
  picked,
  menu,
  onselect,
  onpick,
  onplace,
  oncable,
  onfollow,
}: Props = $props();

const uid = $props.id();
// The state changes on almost every frame, but these parts of it rarely do.
const log = $derived(database.log);
const accounts = $derived(database.accounts);
const rangeMap = $derived(database.ranges);
const messages = $derived((traffic ?? database).cluster.network.messages);
const severed = $derived(database.cluster.network.severed);
const leader = $derived(leadersOf(database.cluster)[0]?.id);
const accountKeys = $derived(Object.keys(accounts).join());
const coordinatorIds = $derived(database.coordinators.map(({ node }) => node).join());
const storageIds = $derived((storage ?? database.storage.map(({ node }) => node)).join());

const coordinators = $derived(coordinatorIds.split(',').map(Number));
const servers = $derived(storageIds.split(',').map(Number));
const places = $derived(placesOf({ clients, coordinators, storage: servers }));
const leftToRight = $derived(
  coordinators.toSorted((a, b) => (places.get(a)?.x ?? 0) - (places.get(b)?.x ?? 0)),
);
const ranges = $derived(accountRanges(rangeMap, accountKeys.split(',').filter(Boolean)));
const cuts = $derived(severed.filter((link) => !hidesFaults || link.includes(selected ?? 0)));
const menuPlace = $derived(places.get(selected ?? picked?.node ?? 0));

/** A message is classified once, while the state still has the context of its sending. */
const cargoes = new WeakMap<MessageView, Cargo>();

function shownCargo(message: MessageView): Cargo | undefined {
  const cached = cargoes.get(message) ?? cargoOf(message, traffic ?? database, transfers);
  cargoes.set(message, cached);
  const cargo = amendCargo?.(message, cached) ?? cached;
  if (!carries) return showsHousekeeping || cargo.kind !== 'housekeeping' ? cargo : undefined;
  const label = carries(message);
  if (label === undefined) return undefined;
  return { label, kind: cargo.kind === 'committed' ? 'committed' : 'pending' };
}

function warningOf({ id, diskSlowTicks, diskStuck }: NodeView): string | undefined {
  if (hidesFaults && id !== selected) return undefined;
  return diskSlowTicks > 0 || diskStuck ? 'slow disk' : undefined;
}
</script>

{#snippet server(id: number, isCoordinator: boolean)}
  {const node = $derived(nodeOf(database.cluster, id) as NodeView)}
  {const isDown = $derived(node.machine === 'down')}
  {const warning = $derived(warningOf(node))}
  {const isKilled = $derived(isDown && killed.includes(id))}
  {const status = $derived(
    isKilled ? 'killed' : isDown ? 'off' : isCoordinator ? node.role : 'running',
  )}
  {const mark = $derived(highlight?.marks.find((one) => one.node === id))}
  {const description = $derived(
    [
      `${isCoordinator ? 'Coordinator' : 'Storage server'} ${machineName(id)}`,
      ...[status, warning, mark?.label, ...cutsText(id, places, cuts, nameOf)],
      ...(detailsOf?.(id) ?? []),
    ]
      .filter(Boolean)
      .join(', '),
  )}
  {#if !onselect}<span class="sr-only">{description}</span>{/if}
  <Machine
    node={id}
    {isDown}
    {isKilled}
    {warning}
    isLeader={!isDown && node.role === 'leader'}
    isSelected={(menu ?? highlight) && id === selected}
    isTabStop={id === leftToRight[0]}
    {description}
    onselect={onselect && (() => onselect(id))}
  >
    {#if isCoordinator && insideCoordinator}
      {@render insideCoordinator(id)}
    {:else if isCoordinator && isCompact}
      <p class="ui-center">{mark ? '' : status}</p>
    {:else if isCoordinator}
      <CoordinatorLog {node} timerAtTicks={leader === undefined ? nowTicks : undefined} />
    {:else if inside}
      {@render inside(id)}
    {:else}
      {const applied = $derived(database.storage.find((one) => one.node === id)?.applied ?? 0)}
      <Replicas
        node={id}
        {applied}
        {isDown}
        {ranges}
        {log}
        {accounts}
        {picked}
        only={isCompact ? highlight?.keys : undefined}
        marked={highlight?.transaction && (mark?.keys ?? [])}
        {onpick}
        onplace={(to) => onplace?.(to)}
      />
    {/if}
    {#if mark}<span class="mark ui-label">{mark.label}</span>{/if}
  </Machine>
{/snippet}

<div class={['machine-map', { short: isShort }]}>
  <div
    class={['rows', { movable: onpick, compact: isCompact }]}
    role="group"
    aria-label="Cluster map"
    aria-describedby={onselect && `${uid}-keys`}
    style:--client-height={ROWS.clients.bottom}
    style:--coordinator-top={ROWS.coordinators.top}
    style:--coordinator-height={ROWS.coordinators.bottom - ROWS.coordinators.top}
    style:--storage-top="calc({ROWS.storage.top} * var(--unit))"
    {@attach rovingStop}
    {@attach foldLabels(() => [database, traffic, nowTicks, highlight, reusesElements])}
  >
    <Cables {places} {leader} {leaderOf} severed={cuts} {oncable} {nameOf} />
    <Flights
      {messages}
      {places}
      {nowTicks}
      cargoOf={shownCargo}
      {isStill}
      {reusesElements}
      {onfollow}
      followed={highlight?.transaction}
    />
    <div class="clients ui-equal">
      {#each clients as node (node)}
        <div class={{ followed: node === highlight?.transaction?.client }}>
          {#if client}{@render client(node)}{:else}<Client
              {node}
              state={database}
              transfer={transfers.find((one) => one.client === node)}
            />{/if}
        </div>
      {/each}
    </div>
    <p class="tier ui-note" style:--top={ROWS.coordinators.top}>Coordinators</p>
    {#each leftToRight as id (id)}
      <div
        class="coordinator"
        style:left="{(places.get(id)?.x ?? 0) - COORDINATOR_WIDTH / 2}%"
        style:width="{COORDINATOR_WIDTH}%"
      >
        {@render server(id, true)}
      </div>
    {/each}
    <div class="storage ui-equal">
      {#each servers as id (id)}
        <div>{@render server(id, false)}</div>
      {/each}
    </div>
    <p class="legend ui-note">
      <span class="name">Storage servers</span>
      {#if onselect}<b class="keys" id="{uid}-keys">Use arrow keys</b>{/if}
    </p>
  </div>
  {#if menu && menuPlace}{@render menu(menuPlace)}{/if}
</div>

<style>
.rows {
  position: relative;
  padding-top: var(--storage-top);
}

.clients,
.storage {
  justify-items: center;
}

.clients {
  position: absolute;
  inset: 0 0 auto;
  height: calc(var(--client-height) * var(--unit));
}

.clients > div {
  width: min(100% - 4px, 9.5rem);
}

.coordinator {
  position: absolute;
  top: calc(var(--coordinator-top) * var(--unit));
  height: calc(var(--coordinator-height) * var(--unit));
}

/* With fixed layers, the browser does not regroup the machines whenever a message passes one. */
.clients,
.coordinator,
.storage {
  will-change: transform;
}

.storage > div {
  width: min(94%, 8.25rem);
}

.storage :global(.contents) {
  container: machine / inline-size;
}

/* The replicas are buttons too, so only its panel selects a storage server. */
.movable .storage {
  --button-height: var(--target);
  --panel-height: 2.5rem;
}

.tier {
  position: absolute;
  top: calc(var(--top) * var(--unit) - 2rem);
}

.tier,
.legend {
  text-shadow:
    0 0 2px var(--surface),
    0 0 2px var(--surface),
    0 0 3px var(--surface),
    0 0 3px var(--surface);
  pointer-events: none;
}

.legend {
  padding-top: 6px;
}

/* The hint takes the place of the label while the map has the keyboard focus. */
.rows:not(:has(:global(:focus-visible))) .keys,
.rows:has(:global(:focus-visible)) .name:has(+ .keys) {
  display: none;
}

.followed :global(.screen) {
  border-color: var(--c-current);
  box-shadow: 0 0 0 2px var(--c-current);
}

.mark {
  top: calc(100% - 3px);
  left: 50%;
  z-index: 1;
  padding: 1px 5px;
  background: var(--c-current);
  border-radius: var(--radius);
  font-size: var(--text-min);
  font-weight: 600;
  color: var(--on-solid);
  translate: -50%;
  pointer-events: none;
}

/* A short window hides the lower end of a storage server. */
@container map (width > 32rem) {
  .storage .mark {
    inset: 0.3rem 0.25rem auto auto;
    translate: none;
  }
}

.storage:has(.mark) + .legend {
  visibility: hidden;
}

@container map (width < 26rem) {
  .short > :global(*) {
    --unit: 0.86px;
  }

  .short .legend {
    position: absolute;
    top: calc(var(--storage-top) - 1.5rem);
  }
}

.rows.compact {
  --unit: 0.66px;
}

.compact .storage > div {
  min-height: var(--target);
}

.compact .coordinator .mark {
  top: auto;
  bottom: 1px;
}

.compact :is(.tier, .legend),
.compact .clients :global(.screen span) {
  display: none;
}
</style>
