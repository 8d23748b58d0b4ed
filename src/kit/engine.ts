// The site's private entry to the engine. `ferrisdb/engine` is a released API, so export whatever
// else a figure needs from here instead of adding it there.
//
// The SQL layer is imported file by file, so that a figure loads only the parts that it runs.

export * from '../../engine/index.ts';
