// Builds the schema of a gRPC method. If a project defines something several times, all definitions must agree, because the wrong one
// could convict a correct store.

import type { Enum, FieldBase, MapField, Method as ParsedMethod, Type } from 'protobufjs';
import { RecentMap } from '../../../../checkers/raft/collections.ts';
import { type Obstacle, UnreadableError } from '../../payload.ts';
import type { Project } from '../../protocol.ts';
import { type Definition, ProtoFiles } from './proto-files.ts';
import { declaredDefault, enumType, scalarTypes } from './scalars.ts';
import { type Field, type FieldType, type MessageType, type Method, schemaObstacle } from './schema.ts';

const maxRememberedMethods = 1_000;
const methodPath = /^\/?([\w.]{1,500})\/(\w{1,500})$/;
const unknownMethod = schemaObstacle('gRPC calls of a method that no .proto file defines');

const projects = new WeakMap<Project, { files: ProtoFiles; methods: RecentMap<string, Method | Obstacle> }>();

/** `path` is `/package.Service/Method`. */
export function findMethod(project: Project, path: string): Method | Obstacle {
  const [, service, name] = methodPath.exec(path) ?? [];
  if (service === undefined || name === undefined) return unknownMethod;
  const cache = projects.get(project) ?? {
    files: new ProtoFiles(project),
    methods: new RecentMap(maxRememberedMethods),
  };
  projects.set(project, cache);
  let method = cache.methods.get(path);
  try {
    method ??= new SchemaBuilder(cache.files).method(service, name);
  } catch (error) {
    if (!(error instanceof UnreadableError)) throw error;
    method = error.obstacle;
  }
  cache.methods.set(path, method);
  return method;
}

class SchemaBuilder {
  readonly #files: ProtoFiles;
  /** By their definitions. A type may contain itself. */
  readonly #messages = new Map<string, MessageType>();

  constructor(files: ProtoFiles) {
    this.#files = files;
  }

  method(service: string, name: string): Method {
    const definitions = this.#files
      .services(service)
      .flatMap(({ path, parsed }) =>
        parsed.methodsArray.filter((each) => each.name === name).map((each) => ({ path, parsed: each })),
      );
    const method = this.#agreed(definitions, (each) => [each.requestStream, each.responseStream]);
    if (method === undefined) throw new UnreadableError(unknownMethod);
    return {
      caller: { type: this.#argument(definitions, 'requestType'), isStream: method.requestStream === true },
      callee: { type: this.#argument(definitions, 'responseType'), isStream: method.responseStream === true },
    };
  }

  #argument(
    methods: readonly Definition<ParsedMethod>[],
    which: 'requestType' | 'responseType',
  ): MessageType {
    const type = this.#type(methods, (method) => method[which]);
    if (type.kind === 'message') return type;
    throw new UnreadableError(type.kind === 'missing' ? type.obstacle : unknownMethod);
  }

  /** The type that the definitions of one method or field refer to. */
  #type<User extends ParsedMethod | FieldBase>(
    users: readonly Definition<User>[],
    nameIn: (user: User) => string,
  ): FieldType {
    const [name = ''] = users.map(({ parsed }) => nameIn(parsed));
    const scalar = scalarTypes.get(name);
    if (scalar !== undefined) return scalar;
    const found = users.flatMap((user) => this.#files.types(nameIn(user.parsed), user));
    const distinct = new Map(found.map((each) => [`${each.path} ${each.parsed.fullName}`, each]));
    const definitions = [...distinct.values()];
    const type = this.#agreed(definitions, outlineOf);
    if (type === undefined)
      return {
        kind: 'missing',
        obstacle: schemaObstacle(
          `gRPC messages with the type ${name}, which no readable .proto file defines`,
        ),
      };
    if ('values' in type) return enumType(type.values);
    const key = [...distinct.keys()].sort().join('\n');
    return this.#messages.get(key) ?? this.#message(key, type, definitions as Definition<Type>[]);
  }

  #message(key: string, type: Type, definitions: readonly Definition<Type>[]): MessageType {
    const fields = new Map<number, Field>();
    const message: MessageType = {
      kind: 'message',
      name: type.name,
      fields,
      extensions: type.extensions ?? [],
    };
    this.#messages.set(key, message);
    for (const field of type.fieldsArray) {
      const versions = definitions.map(({ path, parsed }) => ({
        path,
        parsed: parsed.fieldsById[field.id] as FieldBase,
      }));
      fields.set(
        field.id,
        fieldOf(
          field,
          this.#type(versions, (each) => each.type),
        ),
      );
    }
    return message;
  }

  /** The first definition, if there is one. Throws if another has a different outline. */
  #agreed<Parsed extends { readonly name: string }>(
    [first, ...others]: readonly Definition<Parsed>[],
    outline: (parsed: Parsed) => unknown,
  ): Parsed | undefined {
    if (first === undefined) return undefined;
    const expected = JSON.stringify(outline(first.parsed));
    const rival = others.find(({ parsed }) => JSON.stringify(outline(parsed)) !== expected);
    if (rival === undefined) return first.parsed;
    const files = `${this.#files.shown(first.path)} and ${this.#files.shown(rival.path)}`;
    throw new UnreadableError(
      schemaObstacle(`gRPC calls for which ${files} define ${first.parsed.name} differently`),
    );
  }
}

/** All that affects decoding, apart from the types that it refers to. */
function outlineOf(type: Type | Enum): unknown {
  if ('values' in type) return type.values;
  return type.fieldsArray
    .toSorted((a, b) => a.id - b.id)
    .map((field) => ({
      id: field.id,
      name: field.name,
      scalar: scalarTypes.has(field.type) && field.type,
      isList: field.repeated,
      key: keyTypeOf(field),
      isOptional: field.partOf !== null,
      declared: defaultOptionOf(field),
    }));
}

function keyTypeOf(field: FieldBase): string {
  return field.map ? (field as MapField).keyType : '';
}

function defaultOptionOf(field: FieldBase): string | number | boolean | undefined {
  return field.getOption('default') as string | number | boolean | undefined;
}

function fieldOf(parsed: FieldBase, type: FieldType): Field {
  const field = singleField(parsed.name, type);
  const keyType = scalarTypes.get(keyTypeOf(parsed));
  if (keyType !== undefined) return { ...field, shape: 'map', type: mapEntryType(keyType, type) };
  if (parsed.repeated) return { ...field, shape: 'list' };
  if (parsed.partOf !== null) return { ...field, defaultValue: undefined };
  const declared = defaultOptionOf(parsed);
  return declared === undefined ? field : { ...field, defaultValue: declaredDefault(parsed.type, declared) };
}

function singleField(name: string, type: FieldType): Field {
  return { name, type, shape: 'single', defaultValue: type.kind === 'scalar' ? type.zero : null };
}

function mapEntryType(key: FieldType, value: FieldType): MessageType {
  const fields = new Map([
    [1, singleField('key', key)],
    [2, singleField('value', value)],
  ]);
  return { kind: 'message', name: '', fields, extensions: [] };
}
