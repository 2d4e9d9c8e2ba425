# Prints "typed:RIGHT" for each variable that was typed in another spelling, by the rule of SameWord in internal/spelling:
# awk -f spellings.awk 'fault stage' FAULTS STAGE

function singular(name) {
	gsub(/[_-]/, "", name)
	name = toupper(name)
	if (!sub(/IES$/, "Y", name)) sub(/S$/, "", name)
	return name
}

BEGIN {
	count = split(ARGV[1], typed, " ")
	for (n = 1; n <= count; n++)
		for (i = 2; i < ARGC; i++)
			if (singular(typed[n]) == singular(ARGV[i])) print typed[n] ":" ARGV[i]
}
