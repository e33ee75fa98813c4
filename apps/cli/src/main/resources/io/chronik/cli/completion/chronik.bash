# Completes the chronik command in bash. `chronik completion bash` prints this.

# Sets _chronik_words to what can follow the command $1: a line `word|what|description` for each word.
_chronik_after() {
  case $1 in
@WORDS@
    *) _chronik_words= ;;
  esac
}

# Sets `word` to the main name of $1 and `what` to its kind. Fails for an unknown word.
_chronik_find() {
  local wanted=$1 rest
  while IFS='|' read -r word what rest; do
    if [ "$word" = "$wanted" ]; then
      case $what in '~'*) _chronik_find "${what#?}" ;; esac
      return
    fi
  done <<<"$_chronik_words"
  return 1
}

# Sets _chronik_names to the names of $1 (topics, groups, nodes). The other arguments are connection options.
_chronik_ask() {
  local key="$*"
  if [ "$key" != "${_chronik_asked:-}" ] || ((SECONDS > _chronik_asked_at + 5)); then
    _chronik_names=$("${COMP_WORDS[0]/#\~/$HOME}" completion names "$@" 2>/dev/null </dev/null)
    _chronik_asked=$key _chronik_asked_at=$SECONDS
  fi
}

# Offers $1 if it starts with the current word.
_chronik_offer() {
  case $1 in
    "$current"*)
      printf -v "COMPREPLY[${#COMPREPLY[@]}]" %q "$1"
      case $1 in *=) compopt -o nospace 2>/dev/null ;; esac
      ;;
  esac
}

_chronik_values() {
  local value name IFS=$' \t\n'
  for value in $1; do
    case $value in
      @files)
        compopt -o filenames 2>/dev/null
        while IFS= read -r name; do COMPREPLY+=("$name"); done < <(compgen -f -- "$current")
        ;;
      @*)
        _chronik_ask "${value#@}" ${connection[@]+"${connection[@]}"}
        while IFS= read -r name; do _chronik_offer "$name"; done <<<"$_chronik_names"
        ;;
      *) _chronik_offer "$value" ;;
    esac
  done
}

_chronik() {
  local line=${COMP_LINE:0:COMP_POINT} current= command= value= given=0 each word what rest kind
  local -a words connection
  COMPREPLY=()
  # COMP_WORDS is not used, because it is also split at colons and equals signs.
  read -ra words <<<"$line"
  case $line in
    *[[:space:]]) ;;
    *) current=${words[${#words[@]} - 1]} && unset "words[${#words[@]} - 1]" ;;
  esac
  _chronik_after ""
  for each in "${words[@]:1}"; do
    if [ -n "$value" ]; then
      case $word in --bootstrap | --client-property | --command-config) connection+=("$word" "$each") ;; esac
      value=
    elif _chronik_find "${each%%=*}"; then
      case $what in
        '>') command+=/$word && _chronik_after "$command" ;;
        =*) case $each in
            --*=*) case $word in --bootstrap | --client-property | --command-config) connection+=("$each") ;; esac ;;
            *) value=$what ;;
          esac ;;
      esac
    else
      case $each in -*) ;; *) ((given++)) ;; esac
    fi
  done

  case $current in
    --*=*)
      _chronik_find "${current%%=*}" && value=$what
      current=${current#*=}
      ;;
  esac
  if [ -n "$value" ]; then
    _chronik_values "${value#=}"
  else
    # Offer the main names first, and aliases only if nothing else matches.
    for kind in usual other; do
      while IFS='|' read -r word what rest; do
        case $word$what in
          '<'*) ;;
          *'~'*) [ $kind = usual ] || _chronik_offer "$word" ;;
          -*) [ $kind = other ] || [ "${current:0:1}" != - ] || _chronik_offer "$word" ;;
          *) [ $kind = other ] || _chronik_offer "$word" ;;
        esac
      done <<<"$_chronik_words"
      [ ${#COMPREPLY[@]} = 0 ] && [ -n "$current" ] || break
    done
    if [ ${#COMPREPLY[@]} = 0 ] && [ "${current:0:1}" != - ]; then
      if _chronik_find '<*>' || _chronik_find "<$((given + 1))>"; then
        _chronik_values "${what#=}"
      fi
    fi
  fi

  # Readline replaces only the text after the last colon.
  if [[ $current == *:* && $COMP_WORDBREAKS == *:* ]]; then
    each=${current%"${current##*:}"}
    for given in "${!COMPREPLY[@]}"; do COMPREPLY[given]=${COMPREPLY[given]#"$each"}; done
  fi
}

complete -F _chronik chronik
