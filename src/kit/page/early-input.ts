// Queues the reader's input to an island that has not hydrated, and replays it afterward, in order.
//
// 1. A click on a button, a radio button or a checkbox is acknowledged at once, but takes effect
//    only when it is replayed. If the download fails, the click is dropped and the failure reported.
// 2. A menu, a slider or a text field changes at once. Hydration may reset its value, so the replay
//    restores the value before it repeats the events.
// 3. A `<details>` element opens at once, and only its event is repeated.
// 4. Each replay has its own timer, so that the island renders between two replays. Browsers handle
//    input before timers, so clicks and edits continue to join the queue until it is empty.
// 5. A label focuses its input at once. The replay clicks the input, because a click on the label
//    would take the focus back from wherever the reader has moved it.

import { LOAD_FAILED, showLoadFailure } from './load-failure.ts';

const UNHYDRATED = 'astro-island[ssr]';
const FIELD = 'select, textarea, input:not([type="radio"], [type="checkbox"])';

type Field = HTMLSelectElement | HTMLTextAreaElement | HTMLInputElement;

/** Consecutive changes of one field, such as the letters of a word or the positions of a drag. */
interface Edit {
  readonly field: Field;
  value: string;
  /** Set if the field has fired `change`, which a text field does only on Enter or blur. */
  isCommitted: boolean;
}

/** The edit that is last in the queue, unless a click follows it. */
let lastEdit: Edit | undefined;
/** The number of replays that each hydrated island has yet to receive. */
const replaysDue = new WeakMap<Element, number>();
/** Identifies the events of a replay, some of which the browser marks as trusted. */
let isReplaying = false;

export function queueEarlyInput(): void {
  document.addEventListener('pointerdown', showPending, { passive: true });
  document.addEventListener('click', queueClick, true);
  for (const type of ['input', 'change']) document.addEventListener(type, queueEdit, true);
  document.addEventListener('toggle', queueToggle, true);
}

/** Returns the island of an event's target, if the event must be queued. */
function waitingIsland({ target, isTrusted }: Event): Element | undefined {
  const island = (target as Element).closest('astro-island');
  if (!island) return undefined;
  const wouldOvertake = isTrusted && !isReplaying && replaysDue.get(island);
  return island.matches(UNHYDRATED) || wouldOvertake ? island : undefined;
}

function pressedControl({ target }: Event): HTMLElement | null {
  if (!(target instanceof Element) || target.matches(FIELD)) return null;
  return target.closest<HTMLElement>('button, label');
}

/** Shows immediate feedback for a press that cannot be handled yet. */
function showPending(event: Event): void {
  const pressed = pressedControl(event);
  const island = pressed?.closest(UNHYDRATED);
  if (!pressed || !island) return;
  pressed.dataset.taken = '';
  const done = () => delete pressed.dataset.taken;
  island.addEventListener('astro:hydrate', done, { once: true });
  addEventListener('pointercancel', () => queued.has(pressed) || done(), { once: true }); // a scroll
}

const queued = new WeakSet<HTMLElement>();

/** Queues a click on a figure that is still loading, and replays it after hydration. */
function queueClick(event: MouseEvent): void {
  const pressed = pressedControl(event);
  const island = pressed && waitingIsland(event);
  if (!pressed || !island) return;
  const control = pressed instanceof HTMLLabelElement ? pressed.control : pressed;
  // The browser follows a click on a label with a click on its input, which is queued instead.
  if (!control?.contains(event.target as Node)) return;
  event.preventDefault();
  event.stopPropagation();
  showPending(event);
  // A second click on Play while nothing moves yet must not be replayed as Pause.
  if (queued.has(pressed) && pressed.dataset.control === 'play') return;
  queued.add(pressed);
  lastEdit = undefined;
  // A figure tells a click from a key by its `detail`. Only a first click is never ignored.
  const click = { bubbles: true, cancelable: true, detail: Math.min(event.detail, 1) };
  const cancel = enqueue(island, () => {
    if (!control.matches(':disabled')) control.dispatchEvent(new MouseEvent('click', click));
  });
  const fail = () => {
    cancel();
    queued.delete(pressed);
    delete pressed.dataset.taken;
    showLoadFailure();
  };
  island.addEventListener(LOAD_FAILED, fail, { once: true });
}

function queueEdit(event: Event): void {
  const field = event.target as Field;
  const island = field.matches(FIELD) && waitingIsland(event);
  if (!island) return;
  const continuesEdit = lastEdit?.field === field;
  // An edit that is alone in the queue overtakes nothing, and a key handler may need its text now.
  const replaysAhead = (replaysDue.get(island) ?? 0) - (continuesEdit ? 1 : 0);
  if (replaysAhead > 0) event.stopPropagation();
  const edit = { field, value: field.value, isCommitted: event.type === 'change' };
  if (continuesEdit) Object.assign(lastEdit!, edit);
  else {
    lastEdit = edit;
    enqueue(island, () => {
      if (lastEdit === edit) lastEdit = undefined;
      replayEdit(edit);
    });
  }
}

function replayEdit({ field, value, isCommitted }: Edit): void {
  const fire = (type: string) => field.dispatchEvent(new Event(type, { bubbles: true }));
  if (field.value !== value && field.matches(':focus:read-write')) {
    // After an assignment, the browser would not fire `change` when the reader presses Enter.
    (field as HTMLInputElement).select();
    document.execCommand('insertText', false, value);
  }
  if (field.value !== value) field.value = value;
  fire('input');
  if (isCommitted) fire('change');
}

function queueToggle({ target }: Event): void {
  const details = target as Element;
  const island = details.closest(UNHYDRATED);
  if (island) enqueue(island, () => details.dispatchEvent(new Event('toggle')));
}

/** Adds a replay to an island's queue. Until hydration, the returned function cancels it. */
function enqueue(island: Element, replay: () => void): () => void {
  const schedule = () => {
    replaysDue.set(island, (replaysDue.get(island) ?? 0) + 1);
    setTimeout(() => {
      replaysDue.set(island, replaysDue.get(island)! - 1);
      isReplaying = true;
      replay();
      isReplaying = false;
    });
  };
  if (island.matches(UNHYDRATED))
    island.addEventListener('astro:hydrate', schedule, { once: true });
  else schedule();
  return () => island.removeEventListener('astro:hydrate', schedule);
}
