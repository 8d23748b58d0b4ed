<script lang="ts" module>
/**
 * The playback control icons, named after the player's commands. They are drawn on a 24-unit grid
 * with the site's standard stroke: square ends, mitered corners, and no fills except for the bar
 * that represents the current position.
 */
export const icons = {
  back: 'M19 5v14h-3V5z|M12 5l-7 7 7 7',
  forward: 'M5 5v14h3V5z|M12 5l7 7-7 7',
  play: 'M7 4.5v15L19.5 12z|',
  pause: 'M6.5 5h4v14h-4zM13.5 5h4v14h-4z|',
  more: 'M3 10h4v4H3zM10 10h4v4h-4zM17 10h4v4h-4z|',
  share: '|M12 15V4M7 8.5l5-5 5 5M5 11v9h14v-9',
  code: '|M8 6l-6 6 6 6M16 6l6 6-6 6',
  close: '|M5 5l14 14M19 5L5 19',
  crash: 'M14 2L5.5 13.5h5L9 22l9.5-12.5h-5.5z|',
  power: '|M12 2v10M7 6a8 8 0 1 0 10 0',
  restart: '|M5 12a7 7 0 1 0 2.5-5.4M7.5 2v5h5',
  reset: 'M3 4.5h3v15H3z|M21 6.5l-5.5 5.5 5.5 5.5M15 6.5L9.5 12l5.5 5.5',
  search: '|M10 4.5a5.5 5.5 0 1 1 0 11 5.5 5.5 0 0 1 0-11zM14 14l6 6',
  previous: '|M20 12H5M11 6l-6 6 6 6',
  next: '|M4 12h15M13 6l6 6-6 6',
} as const;

export type IconName = keyof typeof icons;
</script>

<script lang="ts">
let { name, size = 24 }: { name: IconName; size?: number } = $props();
let [solid, line] = $derived(icons[name].split('|') as [string, string]);
</script>

<svg class="icon" viewBox="0 0 24 24" width={size} height={size} aria-hidden="true">
  {#if solid}<path d={solid} fill="currentColor" />{/if}
  {#if line}<path d={line} fill="none" stroke="currentColor" stroke-width="2" />{/if}
</svg>
