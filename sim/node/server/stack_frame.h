/* stack_frame.h - recognises the frames of the tracebacks and thread dumps that programs print.
 *
 *     Python    File "/project/server.py", line 120, in apply
 *     Go      main.(*Raft).apply(0xc000112000, 0x7)
 *                 /src/main.go:191 +0x1d
 *     Java        at com.example.Raft.apply(Raft.java:88)
 *     Rust       3: kv::Raft::apply
 *
 * Frames only name a failure. No verdict depends on them. */
#ifndef STACK_FRAME_H
#define STACK_FRAME_H

constexpr int FRAME_FUNCTION_SIZE = 60;
constexpr int FRAME_PLACE_SIZE = 48;

struct stack_frame {
    enum frame_language { FRAME_PYTHON, FRAME_GO, FRAME_JAVA, FRAME_RUST } language;
    char function[FRAME_FUNCTION_SIZE]; /* One word. A longer name loses its beginning. */
    char place[FRAME_PLACE_SIZE];       /* "main.go:191", or empty. */
    /* It belongs to the runtime, a logger or a helper that only raises errors, and so to many different failures. */
    bool is_generic;
};

/* Returns true if the line completes a frame. `previous` is the line before it. */
[[nodiscard]] bool stack_frame_read(const char *previous, const char *line,
                                    struct stack_frame *out);
/* Without RUST_BACKTRACE=1, a panic of Rust has only a file and a line. They then stand for the function. */
[[nodiscard]] bool stack_frame_read_panic(const char *line, struct stack_frame *out);

#endif
