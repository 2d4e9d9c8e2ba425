# Escapes the characters of a path that have a meaning in a URL, or in the list of GOPROXY.
s/%/%25/g
s/ /%20/g
s/#/%23/g
s/,/%2C/g
s/?/%3F/g
s/|/%7C/g
