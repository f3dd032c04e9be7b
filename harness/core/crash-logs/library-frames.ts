// Tells an application's frames in a logged stack from runtime and library frames. Pure.

import type { LoggedFrame } from './fatal-exception.ts';

const runtimeFile =
  /^(?:node:|internal\/|<)|\/lib(?:64)?\/python[\d.]+\/(?!(?:site|dist)-packages\/)|\/lib\/ruby\/\d|\/go[\d.-]*\/src\/[a-z]+\//;
const runtimeFunction =
  /^(?:(?:javax?|jdk|sun|com\.sun|kotlinx?|scala|clojure|runtime)\.|net\/http\.|panic$)/;
const libraryFile =
  /\/(?:(?:site|dist)-packages|node_modules|vendor|gems|pkg\/mod)\/|^\/usr\/(?:local\/)?(?:s?bin|share)\/|venv\/bin\//;
/** A Java frame does not say which archive it is from, so these are the common drivers, pools and frameworks. */
const libraryClass =
  /^(?:jakarta|feign|okhttp3|okio|reactor|redis\.clients|ch\.qos|com\.(?:zaxxer|mysql|mongodb|rabbitmq|google|fasterxml|mchange|microsoft|amazonaws)|io\.(?:netty|grpc|lettuce|vertx|undertow|micronaut|quarkus|javalin|ktor|reactivex|r2dbc|nats)|org\.(?:postgresql|mariadb|sqlite|h2|hibernate|jooq|jdbi|springframework|eclipse|glassfish|jboss|redisson|slf4j|apache\.(?:catalina|coyote|tomcat|commons|http|hc|ibatis|logging|kafka\.(?:clients|common))))\./;

export function isRuntimeFrame({ file = '', function: name }: LoggedFrame): boolean {
  return runtimeFile.test(file) || runtimeFunction.test(name);
}

export function isApplicationFrame(frame: LoggedFrame): boolean {
  return !isRuntimeFrame(frame) && !libraryFile.test(frame.file ?? '') && !libraryClass.test(frame.function);
}
