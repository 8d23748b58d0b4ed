<script lang="ts">
// The lab's drawing, with a menu at the selected server or message. Time stops while a menu is open.

import type { Write } from '../../kit/page/carried-write.ts';
import type { ActionButton } from '../../kit/play/scenario.ts';
import { letterOf } from '../../kit/text/nodes.ts';
import Actions from '../../kit/ui/Actions.svelte';
import type { RaftAction } from '../../systems/raft/actions.ts';
import LogMap from '../../systems/raft/draw/logs/LogMap.svelte';
import type { Selection } from '../../systems/raft/draw/selection.ts';
import { buttonsFor } from '../../systems/raft/draw/selection-buttons.ts';
import { crash, linkMove, moveServer, requestIn, restart } from '../../systems/raft/moves.ts';
import type { NodeView } from '../../systems/raft/projection/node.ts';
import { nodeOf } from '../../systems/raft/projection/state.ts';
import { sidesOf } from '../../systems/raft/sides.ts';
import { fieldsOf, titleOf } from './messages.ts';
import type { RaftPlayer } from './player.svelte.ts';

let { player, write }: { player: RaftPlayer; write: Write } = $props();

let root: HTMLElement;
let selected: Selection | undefined = $state.raw();
let isOpen = $state(false);
let wasRunning = false;

const now = $derived(player.state);
const node = $derived(selected?.kind === 'node' ? nodeOf(now, selected.id) : undefined);
const message = $derived(
  selected?.kind === 'message' && now.network.messages.find(({ id }) => id === selected?.id),
);
const buttons = $derived(node ? serverButtons(node) : buttonsFor(now, selected, 0));

// The menu closes when time moves. A leader stays selected, so that its indexes can be watched.
$effect(() => {
  void [player.cursor, player.run];
  isOpen = false;
});

function serverButtons({ id, machine, role }: NodeView): ActionButton<RaftAction>[] {
  const [, minority] = sidesOf(now);
  const { isCutOff, peer, ...move } = linkMove(now, id);
  const link = { key: 'o', ...move };
  if (machine === 'down') return [{ key: 'c', label: 'Restart', action: restart(id) }, link];
  const join = { label: `Join ${letterOf(peer ?? 0)}`, action: moveServer(now, id, peer) };
  return [
    { key: 'c', label: 'Crash', action: crash(id) },
    link,
    ...(minority && !isCutOff ? [join] : []),
    {
      key: 't',
      label: 'Time out',
      action: { do: 'timeout', node: id },
      unavailable: role === 'leader' ? 'A leader has no election timer.' : undefined,
    },
    { label: 'Put here', action: requestIn(now, id, write.key, write.value) },
    { label: 'Get here', action: requestIn(now, id, write.key) },
  ];
}

function select(next: Selection): void {
  if (isOpen && next.kind === selected?.kind && next.id === selected.id) {
    close();
    return;
  }
  if (!isOpen) wasRunning = player.clock.isRunning;
  player.clock.hold();
  selected = next;
  isOpen = true;
}

function close(action?: RaftAction): void {
  const opener = `[data-machine="${node?.id ?? 1}"]`;
  root.querySelector<HTMLElement>(opener)?.focus({ preventScroll: true });
  if (isOpen && wasRunning) player.play();
  selected = undefined;
  isOpen = false;
  if (action) player.act(action);
}

function onkeydown(event: KeyboardEvent): void {
  if (!selected || event.ctrlKey || event.altKey || event.metaKey) return;
  const button = buttons.find(({ key, unavailable }) => key === event.key && !unavailable);
  if (!button && event.key !== 'Escape') return;
  event.stopPropagation(); // Escape would also leave full screen
  close(button?.action);
}

function onclick({ target }: MouseEvent): void {
  if (selected && !(target as Element).closest('button, .menu')) close();
}
</script>

<!-- svelte-ignore a11y_no_static_element_interactions (closes the menu, and hears its shortcuts) -->
<div bind:this={root} {onkeydown} {onclick}>
  <LogMap {player} {selected} onselect={select}>
    <p class="ui-label ui-soft" style:bottom="0" aria-hidden="true">● heartbeat<br />○ response</p>
    {#if !player.playing && !player.isMoving && !player.ended && !isOpen}
      <button
        class="stopped ui-pressable"
        type="button"
        tabindex="-1"
        onclick={() => player.play()}
      >
        Time stopped<b>▶ Resume</b>
      </button>
    {/if}
    {#if isOpen && (node || message)}
      {#key selected}
        <div
          class={['menu', node ? 'of-server' : 'of-message']}
          role="group"
          aria-label={message ? titleOf(message) : `Server ${letterOf(node?.id ?? 0)}`}
          tabindex="-1"
          style:--at={node?.id}
          style:--buttons={buttons.length}
          {@attach (menu) => {
            menu.focus({ preventScroll: true });
            menu.scrollIntoView({ block: 'nearest' });
          }}
        >
          {#if message}
            <b>{titleOf(message)}</b>
            <dl class="ui-mono ui-break">
              {#each fieldsOf(player, message) as [name, text] (name)}
                <dt class="ui-soft">{name}</dt>
                <dd>{text}</dd>
              {/each}
            </dl>
          {/if}
          <Actions
            {player}
            buttons={[
              ...buttons.map((one) => ({
                ...one,
                action: () => close(one.action),
                unavailable: player.ended ?? one.unavailable,
              })),
              ...(message ? [{ label: 'Close', action: () => close() }] : []),
            ]}
            isSecondary
          />
        </div>
      {/key}
    {/if}
  </LogMap>
</div>

<style>
:global(.log-map:has(.server:last-child .note)) .ui-label {
  display: none;
}

.stopped {
  position: absolute;
  inset: 1rem auto auto 0;
  z-index: 2;
  display: grid;
  padding-block: 2px var(--space-1);
  text-align: start;
}

.stopped b {
  color: var(--accent);
}

.menu {
  position: absolute;
  z-index: 5;
  background: var(--surface);
  border: 2px solid var(--ink);
  border-radius: 6px;
  outline: 0;
  font-size: var(--text-ui);
}

/* A server's menu covers the network, and a message's covers the caption and the controls. */
.of-server {
  --height: calc(var(--buttons) * var(--target) + 4px);
  top: clamp(
    0px,
    (var(--head-rows) + var(--at) - 0.5) * var(--row) - var(--height) / 2,
    100% - var(--height)
  );
  right: calc(100% - var(--network-width) + 3px);
  width: min(var(--network-width), 8rem);
  overflow: hidden;
}

.of-server :global {
  .figure-actions.figure-actions {
    display: grid;
    gap: 0;
    padding: 0;
  }

  .figure-actions .action {
    justify-content: center;
    padding: 0;
    border: 0;
    border-radius: 0;
    outline-offset: -3px;
    box-shadow: 0 -1px var(--line);
  }
}

.of-message {
  inset: calc(100% + var(--space-1)) 0 auto;
  padding: var(--space-2);
}

:global(:is(.figure-view, .figure-stage)):has(.of-message) {
  position: relative;
  z-index: 4;
  overflow: visible;
}

@container opening (width > 58.1rem) {
  :global(.figure:not([data-code])) .of-message {
    inset: 0 auto auto calc(100% + var(--space-4));
    width: 17rem;
    min-height: 100%;
  }
}

dl {
  display: grid;
  grid-template-columns: repeat(auto-fill, 6.5rem minmax(3rem, 1fr));
  gap: 3px var(--space-3);
  margin-top: var(--space-2);
}
</style>
