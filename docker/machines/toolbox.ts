// The volume with a static BusyBox (see ../Dockerfile), which nodes that run a store's own image mount.

/** The helper mounts the volume first, which fills it from the helper image. */
export const toolboxMount = '/.faultline';
export const tools = `${toolboxMount}/bin`;
