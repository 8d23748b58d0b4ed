<script lang="ts">
// The server's power cord. A press on it operates the figure's power button, which is the control
// that the keyboard and screen readers use.
let { isOff }: { isOff: boolean } = $props();

function pressPower({ currentTarget }: { currentTarget: Element }): void {
  currentTarget.closest('.figure')?.querySelector<HTMLElement>('.figure-actions .action')?.click();
}
</script>

<svg height="26" width="100%" aria-hidden="true" onclick={pressPower}>
  <g class="plug" data-moves style:transform="translateX({isOff ? 26 : 0}px)">
    <path d="M14 9h13M14 17h13M44 13q14-9 28-2t28 2H400" />
    <path class="body" d="M26 4h8a9 9 0 0 1 9 6h4v6h-4a9 9 0 0 1-9 6h-8z" />
  </g>
  <rect x="1" y="1" width="21" height="24" rx="4" />
  <path d="M8 7v7M15 7v7M10 19h3" />
</svg>

<style>
svg {
  fill: none;
  stroke: var(--ink);
  stroke-width: 2;
  cursor: pointer;
}

rect {
  fill: var(--surface);
  stroke-width: var(--stroke);
}

.body {
  fill: var(--ink);
  stroke: none;
}
</style>
