/* grammar_words.c - the table of clauses and roles. */
#include "grammar_words.h"

#define ROW(words, sample, text) {.pattern = (words), .example = (sample), .meaning = (text)}

const struct grammar_row grammar_words[] = {
    ROW("at TIME [ACTION]", "at 2s crash n1", "act at this time of the run"),
    ROW("after TIME [ACTION]", "after 200ms restart n1",
        "act this long after the previous statement"),
    ROW("expect [not] CONDITION [within TIME] [for TIME]", "expect leader n1 for 5s",
        "the condition holds now or within that time, and then after every event for that time"),
    ROW("run until [not] CONDITION [within TIME] [for TIME]", "run until leader any within 5s",
        "wait for the condition, by default for up to 10s; manual mode delivers packets instead"),
    ROW("tick NODE until [not] CONDITION", "tick n2 until leader n2",
        "in manual mode: deliver packets, and fire the node's timer whenever none is left"),
    ROW("expect not CONDITION", "expect not leader n1",
        "the condition does not hold; with a set or a list of commands, it holds for none of them"),
    ROW("leader", "crash leader", "the live leader of the highest term"),
    ROW("follower", "crash follower",
        "a live voter that does not lead: the lowest id, if possible one without a name"),
    ROW("candidate", "isolate candidate", "a live voter that is a candidate or a pre-candidate"),
    ROW("followers", "settle followers", "the set of all nodes but the leader"),
    ROW("all", "expect alive all",
        "the set of all nodes, or all commands that were proposed; the line applies to each"),
    ROW("rest", "partition {leader} rest",
        "the set of the nodes that the statement does not name otherwise"),
    {0}};
