# Completes the chronik command in fish. `chronik completion fish` prints this.

# Sets __chronik_words to what can follow the command $argv[1]: a line `word|what|description` for each word.
function __chronik_after
    switch "$argv[1]"
@WORDS@
        case '*'
            set -g __chronik_words ''
    end
end

# Prints a word's main name and its kind. Fails for an unknown word.
function __chronik_find
    for line in (string split \n -- $__chronik_words)
        set -l parts (string split -m 2 '|' -- $line)
        if test "$parts[1]" = "$argv[1]"
            if string match -q '~*' -- $parts[2]
                __chronik_find (string sub -s 2 -- $parts[2])
            else
                printf '%s\n' $parts[1] $parts[2]
            end
            return
        end
    end
    return 1
end

# Prints the values $argv[1], each prefixed with $argv[2]. The other arguments are the program and connection options.
function __chronik_values
    for value in (string split -n ' ' -- $argv[1])
        switch $value
            case '@files'
                __fish_complete_path (string replace -- "$argv[2]" '' (commandline -ct)) | string replace -r '^' -- "$argv[2]"
            case '@*'
                $argv[3] completion names (string sub -s 2 -- $value) $argv[4..-1] 2>/dev/null </dev/null |
                    string replace -r '^' -- "$argv[2]"
            case '*'
                printf '%s\n' "$argv[2]$value"
        end
    end
end

function __chronik
    set -l line (commandline -opc)
    set -l current (commandline -ct)
    set -l program (string replace -r '^~/' "$HOME/" -- $line[1])
    set -l command ''
    set -l value ''
    set -l given 0
    set -l connection
    set -l found
    __chronik_after ''
    for each in $line[2..-1]
        if test -n "$value"
            if contains -- $found[1] --bootstrap --client-property --command-config
                set -a connection $found[1] $each
            end
            set value ''
        else if set found (__chronik_find (string replace -r '=.*' '' -- $each))
            if test "$found[2]" = '>'
                set command "$command/$found[1]"
                __chronik_after $command
            else if string match -q -- '=*' $found[2]
                if not string match -q -- '--*=*' $each
                    set value $found[2]
                else if contains -- $found[1] --bootstrap --client-property --command-config
                    set -a connection $each
                end
            end
        else if not string match -q -- '-*' $each
            set given 1
        end
    end

    set -l before ''
    if string match -q -- '--*=*' $current
        set found (__chronik_find (string replace -r '=.*' '' -- $current)); and set value $found[2]
        set before (string replace -r '=.*' '=' -- $current)
    end
    if test -n "$value"
        __chronik_values (string sub -s 2 -- $value) "$before" $program $connection
        return
    end
    for each in (string split \n -- $__chronik_words)
        set -l parts (string split -m 2 '|' -- $each)
        if string match -q '<*' -- $parts[1]
            continue
        end
        # Offer an alias only if the user has started typing it.
        if string match -q '~*' -- $parts[2]; and not string match -q -- '--?*' $current
            continue
        end
        if string match -q -- '-*' $parts[1]; and not string match -q -- '-*' $current
            continue
        end
        printf '%s\t%s\n' $parts[1] $parts[3]
    end
    if not string match -q -- '-*' $current
        if set found (__chronik_find '<*>'); or set found (__chronik_find '<'(math $given + 1)'>')
            __chronik_values (string sub -s 2 -- $found[2]) '' $program $connection
        end
    end
end

complete -c chronik -f -a '(__chronik)'
