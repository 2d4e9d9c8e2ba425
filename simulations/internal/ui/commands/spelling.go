package commands

import (
	"slices"
	"strings"

	"redislocklab/simulations/internal/support/i18n"
)

// misspelled returns an error if no command reads the variable, and its name resembles one of the expected ones or a setting.
func misspelled(name string, expected []string) error {
	right := nearestName(name, slices.Concat(expected, settings))
	if right == "" || right == name || slices.Contains(variablesOf(table...), name) {
		return nil
	}
	return i18n.Errorf("there is no variable %s; the closest match is %s", name, right)
}

// letters returns a name in capitals, without the marks between its words.
func letters(name string) string {
	return strings.ToUpper(strings.NewReplacer("_", "", "-", "").Replace(name))
}

// singular returns the letters of a name without the ending of a plural.
func singular(name string) string {
	if stem, found := strings.CutSuffix(letters(name), "IES"); found {
		return stem + "Y"
	}
	return strings.TrimSuffix(letters(name), "S")
}

// sameWord returns the name that differs from the typed one only in case, in number or in the marks between its words, or
// "".
func sameWord(typed string, names []string) string {
	for _, name := range names {
		if singular(name) == singular(typed) {
			return name
		}
	}
	return ""
}

// nearestName returns the name that is most like the typed one, or "". A name may have a mistake for every three of its
// letters, but no more than two.
func nearestName(typed string, names []string) (found string) {
	fewest := 3
	for _, name := range names {
		mistakes := min(distance(letters(typed), letters(name)), distance(singular(typed), singular(name)))
		if mistakes < fewest && mistakes <= len(letters(name))/3 {
			found, fewest = name, mistakes
		}
	}
	return found
}

// distance counts the letters to insert, delete, replace or swap with their neighbour.
func distance(a, b string) int {
	d := make([][]int, len(a)+1) // between the first i letters of a and the first j of b
	for i := range d {
		d[i] = make([]int, len(b)+1)
		for j := range d[i] {
			if i == 0 || j == 0 {
				d[i][j] = i + j
				continue
			}
			d[i][j] = min(d[i-1][j], d[i][j-1], d[i-1][j-1]) + 1
			if a[i-1] == b[j-1] {
				d[i][j] = d[i-1][j-1]
			} else if i > 1 && j > 1 && a[i-1] == b[j-2] && a[i-2] == b[j-1] {
				d[i][j] = min(d[i][j], d[i-2][j-2]+1)
			}
		}
	}
	return d[len(a)][len(b)]
}
