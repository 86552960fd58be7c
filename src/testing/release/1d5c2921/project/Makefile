app: main.o util.o
	$(CC) -o $@ $^
