<script lang="ts">
// Draws the room's calendar in the phantom example. A frame encloses the range that a transaction
// has read, and a booking is dashed until it commits.
import { capitalize } from '../../../kit/text/format.ts';
import { MORNING } from './examples.ts';
import { calendarOf, type IsolationState } from './projection.ts';

let { state }: { state: IsolationState } = $props();

const HOURS = [9, 10, 11, 12, 13, 14] as const;
const CONCEPTS = {
  pending: 'volatile',
  committed: 'version',
  refused: 'lost',
  'rolled back': 'lost',
};

const { scans, bookings } = $derived(calendarOf(state));

/** Returns the grid line of a key such as `room 10:30`. A column is half an hour wide. */
function lineOf(key: string): number {
  const [hour = 0, minute = 0] = key.slice('room '.length).split(':').map(Number);
  return 1 + 2 * (hour - HOURS[0]) + minute / 30;
}
</script>

<div class="calendar" role="group" aria-label="The room’s calendar">
  {#each HOURS as hour, i (hour)}
    <span class="hour ui-soft" aria-hidden="true" style:grid-column="{2 * i + 1} / span 2">
      {hour}:00
    </span>
  {/each}
  {#each scans as { client, name, found } (client)}
    <b class="scan" data-node={client + 1} style:grid-column={MORNING.map(lineOf).join(' / ')}>
      {capitalize(name)} read: {found}
    </b>
  {/each}
  {#each bookings as { key, name, status } (key)}
    {const line = $derived(lineOf(key))}
    <b
      class="shape"
      data-concept={CONCEPTS[status]}
      style:grid-area="{line % 2 ? 3 : 4} / {line} / auto / span 2"
    >
      {capitalize(name)}<i class="sr-only">, {key}, {status === 'refused' ? 'aborted' : status}</i>
    </b>
  {/each}
</div>

<style>
.calendar {
  display: grid;
  grid-template: repeat(5, 1.2rem) / repeat(12, minmax(0, 1fr));
  margin-block: 2px;
  background: linear-gradient(var(--band) 1.2rem, var(--surface) 0);
  outline: 1px solid var(--line-strong);
  font-size: var(--text-min);
  line-height: 1rem;
  white-space: nowrap;
}

.hour {
  grid-row: 1 / -1;
  padding: 2px;
  border-inline-end: 1px solid var(--line);
}

.scan {
  display: grid;
  grid-row: 2 / 5;
  margin-block-end: -3px;
  padding-inline: var(--space-1);
  background: color-mix(in srgb, var(--tone) 12%, transparent);
  border: 2px solid var(--tone);
  border-radius: var(--radius);
  line-height: 1.1;
}

.scan[data-node='2'] {
  grid-row: 3 / 6;
  align-content: end;
  margin: -3px 2px 0;
}

.shape {
  border-radius: var(--radius);
  text-align: center;
}
</style>
