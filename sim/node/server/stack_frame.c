#include "stack_frame.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

constexpr int NAME_SIZE = 400;

/* The prefixes are separated by spaces. */
static bool starts_with_any(const char *text, const char *prefixes) {
    for (size_t length; *prefixes != 0; prefixes += length + (prefixes[length] != 0)) {
        length = strcspn(prefixes, " ");
        if (strncmp(text, prefixes, length) == 0) return true;
    }
    return false;
}

static const char *after_last(const char *text, size_t length, char mark) {
    const char *last = memrchr(text, mark, length);
    return last != nullptr ? last + 1 : text;
}

static bool is_error_helper(const char *name) {
    const char *method = after_last(name, strlen(name), strchr(name, ':') != nullptr ? ':' : '.');
    return starts_with_any(method, "panic Panic fatal Fatal assert Assert") ||
           strcasecmp(method, "must") == 0 || strcasecmp(method, "check") == 0;
}

static void set_function(struct stack_frame *f, const char *name) {
    const size_t length = strlen(name), room = sizeof f->function - 1;
    stpcpy(f->function, name + (length > room ? length - room : 0));
    f->is_generic |= is_error_helper(name);
}

/* Copies the text without what lies between the brackets, which may be nested. */
static void copy_outside(char *out, const char *text, size_t length, char open, char close) {
    size_t size = 0;
    for (size_t i = 0, depth = 0; i < length && size < NAME_SIZE - 1; i++) {
        depth += text[i] == open;
        if (depth == 0) out[size++] = text[i];
        else depth -= text[i] == close;
    }
    out[size] = 0;
}

static bool read_python(const char *line, struct stack_frame *f) {
    char path[NAME_SIZE], number[12], name[NAME_SIZE];
    line += strspn(line, " |"); /* The frames of an exception group follow a bar. */
    if (sscanf(line, "File \"%399[^\"]\", line %11[0-9]%*[, ]in %399s", path, number, name) != 3)
        return false;
    const bool is_standard = strstr(path, "/lib/python") != nullptr && !strstr(path, "-packages/");
    *f = (struct stack_frame){FRAME_PYTHON,
                              .is_generic = is_standard || path[0] == '<' || name[0] == '<'};
    snprintf(f->place, sizeof f->place, "%.34s:%s", after_last(path, strlen(path), '/'), number);
    set_function(f, name);
    return true;
}

static bool read_go(const char *call, const char *line, struct stack_frame *f) {
    static const char generic[] =
        "runtime. runtime/ internal/ log. log/ sync. sync/ os. os/ io. net. net/ time. syscall. "
        "reflect. context. bufio. bytes. strings. slices. sort. container/ encoding/ "
        "go.uber.org/zap "
        "github.com/sirupsen/logrus github.com/golang/glog github.com/rs/zerolog k8s.io/klog";
    char name[NAME_SIZE];
    size_t length = strlen(call);
    const size_t path_length = strcspn(line, " ");
    const bool has_place = strstr(line, ".go:") != nullptr || strstr(line, ".s:") != nullptr;
    if (line[0] != '\t' || !has_place || length == 0 || isspace((unsigned char)call[0]))
        return false;
    *f = (struct stack_frame){FRAME_GO, .is_generic = starts_with_any(call, generic)};
    const char *file = after_last(line + 1, path_length - 1, '/');
    snprintf(f->place, sizeof f->place, "%.*s", (int)(line + path_length - file), file);
    if (call[length - 1] == ')' && strchr(call, '(') != nullptr)
        length = (size_t)(strrchr(call, '(') - call);
    copy_outside(name, call, length, '[', ']');
    f->is_generic |= strchr(name, ' ') != nullptr; /* This is "created by" a function. */
    char *end = name;
    for (const char *at = after_last(name, strlen(name), '/'); *at != 0; at++)
        if (strchr("(*) ", *at) == nullptr) *end++ = *at;
    *end = 0;
    /* Closures are numbered, so an edit elsewhere in their function would rename them. */
    end = strstr(name, ".func");
    if (end != nullptr && isdigit((unsigned char)end[strlen(".func")])) *end = 0;
    set_function(f, name);
    return true;
}

static bool read_java(const char *line, struct stack_frame *f) {
    char name[NAME_SIZE];
    *f = (struct stack_frame){.language = FRAME_JAVA};
    if (line[0] != '\t' || sscanf(line, " at %399[^( ](%47[^)]", name, f->place) != 2) return false;
    const char *qualified = after_last(name, strlen(name), '/'); /* A module may precede it. */
    const char *method = strrchr(qualified, '.');
    if (method == nullptr) return false;
    f->is_generic = starts_with_any(qualified, "java. javax. jdk. sun. kotlin. scala. "
                                               "com.google.common.base.");
    set_function(f, after_last(qualified, (size_t)(method - qualified), '.'));
    return true;
}

static bool read_rust(const char *line, struct stack_frame *f) {
    char text[NAME_SIZE], name[NAME_SIZE];
    if (line[0] != ' ' || sscanf(line, " %*[0-9]: %399[^\n]", text) != 1) return false;
    char *path = text;
    if (strncmp(path, "0x", 2) == 0 && strstr(path, " - ") != nullptr)
        path = strstr(path, " - ") + 3;
    /* "<kv::Raft as kv::Store>::apply" becomes "kv::Raft::apply". */
    char *method = path[0] == '<' ? strstr(path, ">::") : nullptr, *trait = strstr(path, " as ");
    if (method != nullptr) {
        for (char *later; (later = strstr(method + 1, ">::")) != nullptr;) method = later;
        memmove(trait != nullptr && trait < method ? trait : method, method + 1,
                strlen(method + 1) + 1);
        path += strspn(path, "<&");
    }
    copy_outside(name, path, strlen(path), '<', '>');
    char *end = strstr(name, "::{");
    if (end != nullptr) *end = 0;
    constexpr int HASH_LENGTH = sizeof "::h0123456789abcdef" - 1;
    end = name + strlen(name);
    if (end - name > HASH_LENGTH && strncmp(end - HASH_LENGTH, "::h", 3) == 0 &&
        strspn(end - HASH_LENGTH + 3, "0123456789abcdef") == HASH_LENGTH - 3)
        end[-HASH_LENGTH] = 0;
    if (strstr(name, "::") == nullptr || strchr(name, ' ') != nullptr) return false;
    const bool is_of_primitive = method != nullptr && strchr(name, ':') + 1 == strrchr(name, ':');
    *f = (struct stack_frame){FRAME_RUST,
                              .is_generic = is_of_primitive ||
                                            starts_with_any(name, "std:: core:: alloc:: __rustc")};
    set_function(f, name);
    return true;
}

bool stack_frame_read_panic(const char *line, struct stack_frame *out) {
    char path[NAME_SIZE], number[12];
    const char *place = strncmp(line, "thread '", strlen("thread '")) == 0
                            ? strstr(line, " panicked at ")
                            : nullptr;
    if (place == nullptr || sscanf(place, " panicked at %399[^: ]:%11[0-9]", path, number) != 2)
        return false;
    *out = (struct stack_frame){FRAME_RUST, .is_generic = true};
    snprintf(out->function, sizeof out->function, "%.40s:%s", after_last(path, strlen(path), '/'),
             number);
    return true;
}

bool stack_frame_read(const char *previous, const char *line, struct stack_frame *out) {
    if (line[0] != ' ' && line[0] != '\t') return false;
    return read_python(line, out) || read_java(line, out) || read_go(previous, line, out) ||
           read_rust(line, out);
}
