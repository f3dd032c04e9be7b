// Tells secrets from ordinary settings, by their names and their shapes. Pure.

/** Shorter values, such as `utf8`, are settings more often than secrets, unless they are called passwords. */
const minLength = 6;
const minPasswordLength = 4;
const passwordName = /pass|pwd|secret/i;

export const credentialWords = 'pass|pwd|secret|token|key|credential|auth|private|cookie|dsn';
const credentialName = new RegExp(credentialWords, 'i');
/** Such a variable says where a credential is, or how it is used. */
const describingName =
  /[_-](?:file|path|dir|sock|host|port|url|bin|image|version|user|username|mode|method|type)$/i;
/** A short word such as `none` or `admin`, a number, a path, or a switch. */
const ordinaryValue = /^(?:[a-z]{1,5}|\d{1,9}(?:\.\d+)?|[.~]*\/[\w./-]+|enabled|disabled|required|default)$/i;
/** Letters with digits, or a long run of letters. Paths, addresses, versions and image names have other characters. */
const tokenShape = /^(?:(?=.*\d)(?=.*[a-z])[\w+=!#$%^&*-]{10,}|[a-z]{16,})$/i;

/** The second group is the password. */
export const urlPassword = /(:\/\/[^\s/:@"']{0,256}:)([^\s/"']{1,256})(?=@)/g;
/** As in `password=…` of a connection string, or `--requirepass …` of a command. */
const assignedPassword =
  /(?:(?:pass|passwd|password|pwd|secret|token)=|--[\w-]*(?:pass|password|secret|token) +)["']?([^\s;&"']+)/gi;

export function isCredentialName(name: string): boolean {
  return credentialName.test(name);
}

/** `isMarked`: its use shows that the variable is a credential, whatever its name. */
export function secretsOfVariable(name: string, value: string, isMarked = false): readonly string[] {
  const isNamed = isCredentialName(name) && !describingName.test(name);
  const isWhole = isMarked || isNamed || tokenShape.test(value);
  const shortest = passwordName.test(name) ? minPasswordLength : minLength;
  return [...(isWhole ? secretsOfCredential(value, shortest) : []), ...passwordsIn(value)];
}

/** A key file is quoted line by line. */
export function secretsOfCredential(text: string, shortest = minLength): readonly string[] {
  return text
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => isWorthMasking(line, shortest));
}

/** The passwords in a URL, a connection string or a command. */
export function passwordsIn(text: string): readonly string[] {
  const assigned = Array.from(text.matchAll(assignedPassword), ([, password = '']) => password);
  return [...urlPasswordsIn(text), ...assigned.filter(isPassword)];
}

export function urlPasswordsIn(text: string): readonly string[] {
  return Array.from(text.matchAll(urlPassword), ([, , password = '']) => password).filter(isPassword);
}

function isPassword(value: string): boolean {
  return isWorthMasking(value, minPasswordLength);
}

function isWorthMasking(value: string, shortest: number): boolean {
  return value.length >= shortest && !ordinaryValue.test(value);
}
