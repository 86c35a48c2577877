// engine.js - the simulator as an object, for a page and for Node.js. All rules are in the WebAssembly module: this
// file only passes texts.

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

class Engine {
  constructor(bytes) {
    this.module = new WebAssembly.Module(bytes);
    this.start();
  }

  // A node that fails an assertion ends the instance, and its run with it: then this begins another one.
  start() {
    this.printed = '';
    const call = systemCalls(() => this.calls.memory, text => { this.printed += text; });
    const imports = {};
    for (const { module, name } of WebAssembly.Module.imports(this.module))
      (imports[module] ??= {})[name] = call(name);
    this.calls = new WebAssembly.Instance(this.module, imports).exports;
    this.calls._initialize();
  }

  answer() {
    const bytes = new Uint8Array(this.calls.memory.buffer), begin = this.calls.engine_answer() >>> 0;
    return new TextDecoder().decode(bytes.subarray(begin, bytes.indexOf(0, begin)));
  }

  // Calls a function that takes a text. Throws the answer if that says what is wrong.
  give(name, text) {
    this.requireMutants(text);
    const bytes = new TextEncoder().encode(text + '\0');
    const place = this.calls.engine_input(bytes.length) >>> 0;
    new Uint8Array(this.calls.memory.buffer, place, bytes.length).set(bytes);
    if (!this.calls[name]()) throw new Error(this.answer());
  }

  // Throws if the text names a mutant that was left out of this page, whose first function then traps.
  requireMutants(text) {
    for (const [name, id] of text.replace(/#.*|".*"/g, '').matchAll(/mutant:(\w+)/g)) {
      try {
        this.calls['begin_' + id.padEnd(8, '_')]?.();
      } catch {
        throw new Error(`this page lacks ${name}; write a page for it with raftsim report --play`);
      }
    }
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
