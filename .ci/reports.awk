# Reads the XML reports of Surefire and of JUnit's console launcher. Names the tests that failed or were skipped, prints
# `N passed, N failed, N skipped`, and exits with 1 if a test failed.
function attribute(name) {
  return match($0, " " name "=\"[^\"]*") ? substr($0, RSTART + length(name) + 3, RLENGTH - length(name) - 3) : ""
}

/^ *<testcase / {
  test = attribute("classname")
  sub(/.*\./, "", test)
  test = test "." attribute("name")
  sub(/\(.*\)/, "", test)
  passed++
}

test && /^ *<(failure|error)[ >\/]/ {
  print "failed: " test
  passed--
  failed++
  test = ""
}

test && /^ *<skipped[ >\/]/ {
  reason = attribute("message")
  if (!reason && sub(/.*<!\[CDATA\[/, "")) reason = $0
  sub(/.*(TestAbortedException|Assumption failed): /, "", reason)
  sub(/(\]\]>|&#10;).*/, "", reason)
  print "skipped: " test (reason ? ": " reason : "")
  passed--
  skipped++
  test = ""
}

END {
  printf "%d passed, %d failed, %d skipped\n", passed, failed, skipped
  exit failed > 0
}
