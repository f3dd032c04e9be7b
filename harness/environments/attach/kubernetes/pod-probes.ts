// Probes between pods. The helpers run them with perl, which Debian always has.

import type { Address } from '../../../core/environment.ts';
import { quoted, type Shell } from '../../../core/process/shell.ts';
import type { Greeting } from '../hosts/greeting.ts';

const listen = `$SIG{PIPE} = "IGNORE";
my $server = IO::Socket::IP->new(LocalHost => $ARGV[0], LocalPort => $ARGV[1], Listen => 64, ReuseAddr => 1) or die $@;
my $pid = fork;
if ($pid) { print $pid; exit }
open $_, "+</dev/null" for *STDIN, *STDOUT, *STDERR;
for (;;) { my $client = $server->accept or next; print $client "faultline\\n"; close $client }`;

const greet = `$SIG{ALRM} = sub { print "silent"; exit };
alarm $ARGV[2];
my $server = IO::Socket::IP->new(PeerHost => $ARGV[0], PeerPort => $ARGV[1]);
print $server && <$server> ? "answered" : "ended"`;

const perl = (program: string, ...args: readonly (string | number)[]) =>
  ['perl -MIO::Socket::IP -e', ...[program, ...args].map((word) => quoted(String(word)))].join(' ');

/** Returns when it listens. It answers until the guard ends. */
export async function answerProbes(shell: Shell, { host, port }: Address): Promise<void> {
  await shell.run(`answers=$(${perl(listen, host, port)}) && echo "kill $answers" > "$held/undo-answers"`);
}

export async function greetFrom(shell: Shell, { host, port }: Address, timeoutMs: number): Promise<Greeting> {
  const begun = performance.now();
  const { stdout } = await shell.run(perl(greet, host, port, Math.ceil(timeoutMs / 1000)));
  const outcome = stdout.trim();
  return {
    outcome: outcome === 'answered' || outcome === 'silent' ? outcome : 'ended',
    ms: Math.round(performance.now() - begun),
  };
}
