#compdef chronik
# Completes the chronik command in zsh. `chronik completion zsh` prints this.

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
    if [[ $word == "$wanted" ]]; then
      if [[ $what == '~'* ]]; then _chronik_find "${what#?}"; fi
      return
    fi
  done <<<"$_chronik_words"
  return 1
}

_chronik_values() {
  local value
  for value in ${=1}; do
    case $value in
      @files) _files ;;
      @*) compadd -- ${(f)"$(${~words[1]} completion names "${value#@}" "${(@)connection}" 2>/dev/null </dev/null)"} ;;
      *=) compadd -S '' -- "$value" ;;
      *) compadd -- "$value" ;;
    esac
  done
}

_chronik() {
  local each word what rest value= command=
  local -a connection verbs switches
  integer given=0
  _chronik_after ''
  for each in "${(@Q)words[2,CURRENT-1]}"; do
    if [[ -n $value ]]; then
      case $word in --bootstrap | --client-property | --command-config) connection+=("$word" "$each") ;; esac
      value=
    elif _chronik_find "${each%%=*}"; then
      if [[ $what == '>' ]]; then
        command+=/$word
        _chronik_after "$command"
      elif [[ $what == '='* && $each == --*=* ]]; then
        case $word in --bootstrap | --client-property | --command-config) connection+=("$each") ;; esac
      elif [[ $what == '='* ]]; then
        value=$what
      fi
    elif [[ $each != -* ]]; then
      ((++given))
    fi
  done

  if [[ $PREFIX == --*=* ]]; then
    _chronik_find "${PREFIX%%=*}" && value=$what
    compset -P 1 '*='
  fi
  if [[ -n $value ]]; then
    _chronik_values "${value#=}"
    return
  fi
  while IFS='|' read -r word what rest; do
    case $word$what in
      '<'*) ;;
      # Offer an alias only if the user has started typing it.
      *'~'*) [[ $PREFIX == --?* && $word == $PREFIX* ]] && switches+=("$word") ;;
      -*) switches+=("$word:$rest") ;;
      *) verbs+=("$word:$rest") ;;
    esac
  done <<<"$_chronik_words"
  if [[ $PREFIX == -* ]]; then
    _describe -o option switches
  elif (($#verbs)); then
    _describe command verbs
  elif _chronik_find '<*>' || _chronik_find "<$((given + 1))>"; then
    _chronik_values "${what#=}"
  fi
}

# In $fpath, this file is the completion function's body. When sourced, it must register the function.
if [[ ${funcstack[1]} == _chronik ]]; then
  _chronik "$@"
else
  compdef _chronik chronik
fi
