// Tells a store's own code from runtimes, third-party libraries and generated code. Pure.

import { basename } from 'node:path';

const goStandardPackages = new Set(
  `archive bufio bytes cmp compress container context crypto database debug embed encoding errors expvar flag fmt go hash html
  image index internal io iter log maps math mime net os path plugin reflect regexp runtime slices sort strconv strings structs
  sync syscall testing text time type unicode unique vendor weak`.split(/\s+/),
);

/** `mainFile` is the file of `main.main`, whose path names the project if the build trimmed paths. */
export function isOwnGoCode(
  { function: name, file }: { function: string; file: string },
  mainFile: string,
): boolean {
  const [root = '', owner = ''] = name.split(/[[(]/, 1)[0]?.split('/') ?? [];
  const isHosted = owner !== '' && root.includes('.');
  if (!file.endsWith('.go') || /\/vendor\/|\.pb(?:\.gw)?\.go$/.test(file)) return false;
  if (/\.(?:defer|go)wrap\d+$/.test(name)) return false;
  if (!isHosted)
    return (
      !goStandardPackages.has(root.split(/[.:]/, 1)[0] ?? '') && !/\/src\/(?:runtime|internal)\//.test(file)
    );
  const project = `${root}/${owner.split('.', 1)[0]}`;
  return mainFile.includes(project) || !(file.includes(`${root}/`) || /@v\d/.test(file));
}

const runtimeLibrary =
  /^(?:ld-|libc[.-]|lib(?:pthread|m|dl|rt|gcc_s|stdc\+\+|c\+\+|[almtu]b?san|std-\w+)[.-])/;
const runtimeSource =
  /^\/usr\/(?:include|lib)\/|^\/rustc\/|\/\.cargo\/registry\/|(?:^|\/)library\/(?:std|core|alloc)\/|\/sysdeps\//;
/** Matches mangled names too. */
const runtimeFunction =
  /^(?:_(?!Z|R)|_ZNK?(?:St|9__gnu)|_ZSt|_ZN(?:3std|4core|5alloc)|<?(?:std|core|alloc)::|(?:p?(?:read|write)v?(?:64)?|(?:send|recv)(?:to|from|msg)?|f(?:data)?sync|raise|abort|exit|clone3?|start_thread|syscall)$)/;

export function isRuntimeFunction(name: string): boolean {
  return runtimeFunction.test(name);
}

/** `library` is the path of the executable or library with the code. */
export function isOwnNativeCode(
  { function: name, file = '' }: { function: string; file?: string },
  library: string,
): boolean {
  return !runtimeLibrary.test(basename(library)) && !runtimeSource.test(file) && !isRuntimeFunction(name);
}

/** Whether the executable is a virtual machine or an interpreter, whose native stack does not show the store's code. */
export function isInterpreter(path: string): boolean {
  return /^(?:node(?:js)?|bun|deno|java|dotnet|beam\.smp|busybox|(?:ba|da)?sh|(?:python|pypy|ruby|perl|php|lua(?:jit)?)[\d.]*)$/.test(
    basename(path),
  );
}

const systemTools = new Set(
  `ash awk basename bash busybox cat chmod chown cmp coreutils cp curl cut dash date diff dirname dumb-init egrep env expr false find flock
  gawk getent gosu grep head hostname id ln ls mawk mkdir mv nc pgrep ps readlink rm sed sh sleep sort stat su-exec tail tee test
  timeout tini touch tr wc wget which xargs`.split(/\s+/),
);

/** Whether the executable is a shell or one of the commands that start scripts use. */
export function isSystemTool(path: string): boolean {
  return systemTools.has(basename(path));
}

/** Why no frame of an executable has a line. It advises compiling only what the user may have built. */
export function missingLinesText(
  path: string,
  has: { readonly debugInfo: boolean; readonly names: boolean },
): string {
  const name = basename(path);
  if (has.debugInfo)
    return `The stacks do not reach the code of ${name}, although it has debug information. gdb cannot unwind through a library without unwind tables, such as musl; a build with glibc has them.`;
  const lack = `${name} has ${has.names ? 'no line numbers' : 'no symbols'}.`;
  const isOfSystem =
    isSystemTool(path) || runtimeLibrary.test(name) || /(?:^|\/usr)\/(?:s?bin|lib\w*)\//.test(path);
  return isOfSystem ? lack : `${lack} Compile it with -g, and do not strip it.`;
}
