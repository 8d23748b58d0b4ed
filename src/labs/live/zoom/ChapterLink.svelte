<script lang="ts">
// A link to the chapter that explains one part of a level. It opens a new tab, to keep the run.
let { chapter, text }: { chapter: string; text: string } = $props();

const base = import.meta.env.BASE_URL.replace(/\/*$/, '/');
</script>

<a href="{base}{chapter}/" target="_blank" rel="noopener" title="Open the chapter in a new tab">
  {text}
</a>

<style>
a {
  font-size: var(--text-ui);
  font-weight: 700;
  text-decoration-color: var(--line-strong);
  text-underline-offset: 0.2em;
  color: var(--ink);
}

a:hover {
  color: var(--accent);
}
</style>
