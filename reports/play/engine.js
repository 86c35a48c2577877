// engine.js - the simulator as an object, for a page and for Node.js. All rules are in the WebAssembly module: this
// file only passes texts, and links mutants.

// What the C library asks of a system. Only what a node prints before it dies matters.
function systemCalls(memory, print) {
  const write = (file, vectors, count, written) => {
    const words = new DataView(memory().buffer);
    let size = 0;
    for (let at = vectors; at < vectors + 8 * count; at += 8) {
      const length = words.getUint32(at + 4, true);
      print(new TextDecoder().decode(new Uint8Array(memory().buffer, words.getUint32(at, true), length)));
      size += length;
    }
    words.setUint32(written, size, true);
    return 0;
  };
  return name => name === 'fd_write' ? write : () => 0;
}

// Returns the memory and the table entries that a module needs, from the first part of its section `dylink.0`.
function moduleNeeds(module) {
  const bytes = new Uint8Array(WebAssembly.Module.customSections(module, 'dylink.0')[0]);
  let at = 0;
  const number = () => bytes[at] < 0x80 ? bytes[at++] : bytes[at++] - 0x80 + 0x80 * number();
  const [, , size, alignment, entries] = Array.from({ length: 5 }, number);
  return { size, alignment: 2 ** alignment, entries };
}

// Instantiates a position-independent module in the memory of the engine, which also supplies its imports. Returns a
// function that gives the address of an exported variable.
function linkModule(engine, module) {
  const { size, alignment, entries } = moduleNeeds(module);
  const base = Math.ceil((engine.calloc(1, size + alignment) >>> 0) / alignment) * alignment;
  const imports = {
    env: { ...engine, __memory_base: base, __table_base: engine.__indirect_function_table.grow(entries) },
    'GOT.mem': { errno: new WebAssembly.Global({ value: 'i32', mutable: true }, engine.errno.value) },
  };
  const { exports } = new WebAssembly.Instance(module, imports);
  exports.__wasm_apply_data_relocs();
  return symbol => base + exports[symbol].value;
}

class Engine {
  constructor(bytes) {
    this.module = new WebAssembly.Module(bytes);
    this.start();
  }

  // A node that fails an assertion ends the instance, and its run with it: then this begins another one.
  start() {
    this.printed = '';
    const call = systemCalls(() => this.calls.memory, text => { this.printed += text; });
    const mutants = new Map();
    const imports = {};
    for (const { module, name } of WebAssembly.Module.imports(this.module))
      (imports[module] ??= {})[name] = call(name);
    imports.page = { mutant_symbol: (id, symbol) => this.mutant(mutants, this.text(id))?.(this.text(symbol)) ?? 0 };
    this.calls = new WebAssembly.Instance(this.module, imports).exports;
    this.calls._initialize();
  }

  // The mutants of a page are sections of its engine. Each is linked once.
  mutant(linked, id) {
    const [bytes] = WebAssembly.Module.customSections(this.module, `mutant:${id}`);
    if (bytes && !linked.has(id)) linked.set(id, linkModule(this.calls, new WebAssembly.Module(bytes)));
    return linked.get(id);
  }

  text(address) {
    const bytes = new Uint8Array(this.calls.memory.buffer), begin = address >>> 0;
    return new TextDecoder().decode(bytes.subarray(begin, bytes.indexOf(0, begin)));
  }

  answer() {
    return this.text(this.calls.engine_answer());
  }

  // Calls a function that takes a text. Throws the answer if that says what is wrong.
  give(name, text) {
    const bytes = new TextEncoder().encode(text + '\0');
    const place = this.calls.engine_input(bytes.length) >>> 0;
    new Uint8Array(this.calls.memory.buffer, place, bytes.length).set(bytes);
    if (!this.calls[name]()) throw new Error(this.answer());
  }

  // Calls a function that answers.
  ask(name) {
    this.calls[name]();
    return this.answer();
  }

  digest(request) {
    this.give('engine_digest', request);
    return this.answer();
  }
}
