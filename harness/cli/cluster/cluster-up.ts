// `faultline cluster up`: an ordinary test, whose main phase serves the other `cluster` commands until `cluster down` or Ctrl-C.

import { resolve } from 'node:path';
import { errorMessage } from '../../../checkers/error-message.ts';
import { verdictText } from '../../../reports/model/verdict/verdict-text.ts';
import { type ExecuteOptions, executeTest, saveReports } from '../../campaigns/runner/execute-test.ts';
import { withNodeEvidence } from '../../check/with-node-evidence.ts';
import type { Environment } from '../../core/environment.ts';
import { exitCodeOf } from '../../core/exit-codes.ts';
import { noteViolation } from '../../core/process/exit-guard.ts';
import { identityOf, type ProcessIdentity } from '../../core/process/os-process.ts';
import { watchUserCode } from '../../core/stuck-code/watch-stuck-code.ts';
import { isSystemFile } from '../../plan/user-files/system-file.ts';
import { hasReport } from '../../run-directory/result-location.ts';
import { onInterrupt } from '../../terminal/interrupt.ts';
import { type Progress, progress } from '../../terminal/progress.ts';
import { print } from '../../terminal/runnable-commands.ts';
import type { ClusterArguments } from '../arguments/cluster-arguments.ts';
import { cleanUp } from '../clean-command.ts';
import { claimDirectory } from './cluster-file.ts';
import { openControlPort, type Reply, type Serve } from './control-port.ts';
import { type PlannedSession, planSession, withSession } from './plan-session.ts';
import { saveScenario } from './save-scenario.ts';
import { SessionScript } from './session-script.ts';

type Conclusion = Extract<Reply, { kind: 'done' }>;

export async function clusterUp(args: ClusterArguments): Promise<number> {
  const planned = await planSession(args);
  const script = new SessionScript(planned.plan, args.dir, (introduction) => {
    display.end();
    print(introduction);
  });
  const plan = withSession(planned.plan, (stage) => script.run(stage));
  const ended = Promise.withResolvers<Reply>();
  await using control = await openControlPort(serving(script, ended.promise));
  const owner = identityOf(process.pid) as ProcessIdentity;
  using _ = claimDirectory(resolve(args.dir), { owner, port: control.port, token: control.token });
  for (const warning of planned.warnings) process.stderr.write(`${warning}\n`);
  const display = progress(plan.summary, process.stderr, false);
  try {
    await cleanUp(plan.directory, plan.environment);
    const conclusion = await runSession({ ...planned, plan }, script, display);
    ended.resolve(conclusion);
    print(conclusion.text);
    if (conclusion.scenario !== undefined) process.stdout.write(`\n${conclusion.scenario}`);
    return conclusion.exitCode;
  } catch (error) {
    ended.resolve({ kind: 'failed', text: errorMessage(error) });
    throw error;
  } finally {
    display.end();
  }
}

/** `ended` is the reply to `down`. */
function serving(script: SessionScript, ended: Promise<Reply>): Serve {
  const tooLate = ended.then(
    (): Reply => ({
      kind: 'failed',
      text: 'the cluster has stopped; "faultline cluster up" has printed why',
    }),
  );
  return (words, closed) => {
    if (words[0] !== 'down') return Promise.race([script.serve(words, closed), tooLate]);
    script.end();
    return ended;
  };
}

async function runSession(
  planned: PlannedSession,
  script: SessionScript,
  display: Progress,
): Promise<Conclusion> {
  let environment: Environment | undefined;
  using interruption = onInterrupt(
    (text) => display.say(text),
    () => environment?.abandon(),
  );
  // Ctrl-C ends a session as `down` does. Before and after the session, it interrupts the run.
  const early = new AbortController();
  interruption.signal.addEventListener('abort', () => {
    if (script.isServing) script.end();
    else early.abort(interruption.signal.reason);
  });
  const hasUserCode = isSystemFile(planned.config.system);
  const options: ExecuteOptions = {
    hasUserCode,
    signal: early.signal,
    observer: {
      ...display,
      stage(name) {
        if (hasUserCode) watchUserCode(name);
        display.stage?.(name);
      },
    },
    onEnvironment(up) {
      environment = up;
    },
  };
  return await executeTest(planned.plan, options, async ({ run, directory }) => {
    display.end();
    if (run.verdict.conclusion === 'violation') noteViolation();
    await saveReports({ run, directory });
    const { path } = directory;
    const verdict = verdictText(await withNodeEvidence(run, path), path, false, hasReport(path));
    const exitCode = exitCodeOf(run.verdict.conclusion, interruption.by());
    if (script.steps === undefined) return { kind: 'done', text: verdict, exitCode };
    const { source, command } = saveScenario(planned, script.steps, path);
    const text = `${verdict}\n\nTo run this session again as the scenario below:\n  ${command}`;
    return { kind: 'done', text, exitCode, scenario: source };
  });
}
