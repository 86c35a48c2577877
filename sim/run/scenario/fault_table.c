/* fault_table.c - the statement and the effect of each fault. */
#include "fault_table.h"

const struct fault_row fault_table[CHOICE_LABEL_COUNT] = {
    [CHOICE_LOSS] = {"drop n1 -> n2", "for each packet", "a packet is lost"},
    [CHOICE_DUPLICATE] = {"duplicate n1 -> n2", "for each packet", "a packet arrives twice"},
    [CHOICE_DELAY] = {"hold n1 -> n2", "for each packet", "a packet is late by up to `delay-max`"},
    [CHOICE_CRASH] = {"crash n1", "at each fault tick",
                      "a node crashes, and restarts within about `down-max`"},
    [CHOICE_PAUSE] = {"pause n1", "at each fault tick",
                      "a node handles no events for up to `pause-max`"},
    [CHOICE_PARTITION] = {"partition {n1} {n2 n3}", "at each fault tick", "links are cut"},
    [CHOICE_HEAL] = {"heal", "at each fault tick", "all links are restored"},
    [CHOICE_HANG] = {"sync n1 hang", "at each fault tick",
                     "a disk completes no write for up to `hang-max`"},
    [CHOICE_STOP] = {"stop n1", "at each fault tick", "a node crashes and stays down"},
    [CHOICE_FAIL] = {"disk n1 fail", "at each fsync", "a write fails, or the disk is full"},
    [CHOICE_CORRUPT] = {"corrupt n1 vote", "at each crash", "durable data is corrupted"},
    [CHOICE_UPGRADE] = {"upgrade n1", "at each fault tick",
                        "a node restarts as the other build of --upgrade"},
    [CHOICE_SILENCE] = {"silence n1 from n2", "at each fault tick",
                        "one TCP connection of a server loses all segments"},
    [CHOICE_RESET] = {"disconnect n1 from n2", "at each fault tick",
                      "a connection is reset, if the nodes declare HOST_DISCONNECTS"},
};
