<script lang="ts">
// A client drawn as a laptop. Its screen shows a call and that call's stage.
interface Props {
  name: string;
  call: string;
  stage: string;
  tone?: 'success' | 'trouble' | undefined;
  /** The name by which a step highlights the client. */
  part?: string;
}
let { name, call, stage, tone, part = 'client' }: Props = $props();
</script>

<div class="client" data-part={part} data-stage={stage} data-tone={tone}>
  <div class="screen ui-center">
    <!-- A right-to-left key would otherwise change places with its value. -->
    <b>
      {#each call.split(/( = )/) as text}<bdi>{text}</bdi>{/each}
    </b>
    <span class="ui-soft">{stage}</span>
  </div>
  <div class="keyboard ui-small">{name}</div>
</div>

<style>
.client {
  display: flex;
  flex-direction: column;
  height: 100%;
  font-size: var(--machine-text, var(--text-label));
  line-height: 1.2;
  text-align: center;
  white-space: nowrap;
}

.screen {
  flex: 1;
  margin-inline: 3%;
  contain: strict;
  background: var(--surface);
  border: var(--stroke) solid var(--ink);
  border-bottom: 0;
  border-radius: 6px 6px 0 0;
}

b {
  font-weight: 600;
}

[data-tone='success'] span {
  font-weight: 700;
  color: var(--x-committed);
}

[data-tone='trouble'] span {
  font-weight: 700;
  color: var(--wrong);
}

.keyboard {
  background: var(--band);
  border: var(--stroke) solid var(--ink);
  border-radius: 2px 2px 8px 8px;
  box-shadow: 0 3px 0 var(--line);
}

@container map (width < 19rem) {
  b {
    font-weight: 400;
    letter-spacing: -0.03em;
  }
}
</style>
