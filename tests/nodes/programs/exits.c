/* exits.c - a program that exits before its first line. */
int main(void) { return 7; }
