// The part of pair.sh that copies files. The first machine sends a list with owners, modes and checksums. The second
// installs it, and remembers which paths it has written, so that it replaces and removes no other.

#include "pairing/rollout/pair_script.h"

namespace halab::pairing {

namespace {

constexpr char listingFunctions[] = R"sh(
# ---- The list of files. Each line is: TYPE OWNER MODE CHECKSUM PATH

locate() { case $1 in '~'/*) printf '%s\n' "$HOME/${1#??}" ;; /*) printf '%s\n' "$1" ;; *) printf './%s\n' "$1" ;; esac; }
checksum() { sha256sum <"$1" | cut -c1-64; }

is_excluded() {
  real=$(realpath -m "$(locate "$1")")
  excluded_paths | while IFS= read -r other; do
    case $real/ in "$(realpath -m "$(locate "$other")")"/*) echo yes ;; esac
  done | grep -q yes
}

# add_entry TYPE OWNER SOURCE PATH. An empty OWNER is that of SOURCE, and - is the user who logs in.
add_entry() (
  from=$(locate "$3") sum=-
  case $4 in *"$newline"*) fail "A file name has a line break, so it cannot be copied: $4" ;; esac
  parent=$(dirname -- "$4")
  case $parent in / | . | .. | '~') ;; *) [ "$(dirname -- "$3")" != "$parent" ] || add_entry folder "$2" "$parent" "$parent" ;; esac
  if [ -f "$from" ]; then
    sum=$(checksum "$from")
    ln -sf "$(realpath "$from")" "$work/files/$sum"
  fi
  printf '%s %s %s %s %s\n' "$1" "${2:-$(stat -Lc "$owner_format" "$from")}" "$(stat -Lc %a "$from")" "$sum" "$4"
)

# add_tree TYPE OWNER SOURCE [PATH]: lists a file, or a folder with its files. Skips what is missing or excluded.
add_tree() (
  from=$(locate "$3") to=${4:-$3}
  ! is_excluded "$3" || exit 0
  [ ! -f "$from" ] || add_entry "$1" "$2" "$3" "$to"
  [ -d "$from" ] || exit 0
  add_entry folder "$2" "$3" "$to"
  for child in "$from"/* "$from"/.[!.]*; do
    if [ -L "$child" ] && [ -d "$child" ]; then continue; fi
    add_tree "$1" "$2" "$3/${child##*/}" "$to/${child##*/}"
  done
)

# add_folder TYPE SOURCE [PATH]: lists a folder without its content.
add_folder() { [ ! -d "$(locate "$2")" ] || add_entry "$1" '' "$2" "${3:-$2}"; }

# add_variables NAME...: lists a .env that has only these variables.
add_variables() {
  [ -f .env ] || return 0
  grep -E "^ *(export +)?($(echo "$*" | tr ' ' '|')) *[=:]" .env >"$work/variables" || true
  chmod 600 "$work/variables"
  add_entry file - "$work/variables" .env
}

# Prints "KEY PATH" for each file or pattern that a configuration names.
named_in() {
  awk '{
    line = $0
    while (match(line, /"[^"]*"|\047[^\047]*\047|[^][ \t\r{},"\047]+/)) {
      word = substr(line, RSTART, RLENGTH)
      line = substr(line, RSTART + RLENGTH)
      if (word ~ /^#/) break
      if (word ~ /^[&*!]/ || word == "-") continue
      if (word ~ /^["\047]/) word = substr(word, 2, length(word) - 2)
      if (sub(/:$/, "", word) || sub(/^ *:/, "", line)) key = word
      else if (word != "" && key ~ /(_file|files|^templates)$/ && key !~ /log_file$/) print key, word
    }
  }' "$1"
}

# add_matches SERVER KEY PATTERN [NESTED]: lists the files that match. PATTERN is a path as the server sees it.
add_matches() (
  path=$(realpath -ms "$3")
  case $2 in *_file) printf '%s\n' "$path" >>"$work/named-by-$1" ;; esac
  pattern=$(source_of "$1" "$path")
  [ -n "$pattern" ] || exit 0
  located=$(locate "$pattern") IFS=''
  for file in $located; do
    unset IFS
    [ -f "$file" ] || continue
    case $pattern in '~'/*) name='~'${file#"$HOME"} ;; *) name=${file#./} ;; esac
    add_tree file '' "$name"
    [ "$2" != scrape_config_files ] || [ -n "${4:-}" ] || add_named "$1" "${path%/*}/${file##*/}" nested
  done
)

# add_named SERVER FILE [NESTED]: lists a configuration and all that it names.
add_named() (
  source=$(source_of "$1" "$2")
  [ -n "$source" ] && [ -f "$(locate "$source")" ] || exit 0
  add_tree file '' "$source"
  named_in "$(locate "$source")" | while read -r key path; do
    case $key:$path in
    "$key":/*) add_matches "$1" "$key" "$path" "${3:-}" ;;
    *_file:*) # Alertmanager looks for some of these in its working folder
      add_matches "$1" "$key" "$(dirname "$2")/$path"
      add_matches "$1" "$key" "$(working_folder_of "$1")/$path"
      ;;
    *) add_matches "$1" "$key" "$(dirname "$2")/$path" "${3:-}" ;;
    esac
  done
)

write_list() {
  list_files >"$work/entries"
  awk '{ path = $0; sub(/^([^ ]+ )([^ ]+ )([^ ]+ )([^ ]+ )/, "", path) } !seen[path]++' "$work/entries" >"$work/list"
  chown "$login" "$work/list" "$work"/named-by-* 2>/dev/null || true
}
)sh";

constexpr char installingFunctions[] = R"sh(
# ---- Installing the list. This runs on the second machine, as root.

# Prints the user and group here. Root stands in for a name that this machine lacks.
local_owner() {
  case $1 in
  -) echo "$login" ;;
  [0-9]*:[0-9]*) echo "$1" ;;
  *) echo "$(id -u "${1%:*}" 2>/dev/null || echo 0):$({ getent group "${1#*:}" || echo ::0; } | cut -d: -f3)" ;;
  esac
}
is_ours() { grep -qsxF -e "$1" "$state/written"; }
backup_of() { echo "$state/replaced/$(printf %s "$1" | sha256sum | cut -c1-64)"; }
is_packaged() { packaged_paths | while IFS= read -r other; do case $1 in "$other"*) echo yes ;; esac; done | grep -q yes; }

find_foreign_files() {
  while read -r type owner mode sum path; do
    file=$(locate "$path")
    if is_ours "$path" || { [ ! -e "$file" ] && [ ! -L "$file" ]; }; then continue; fi
    case $type in
    folder) [ -d "$file" ] ;;
    data) [ -d "$file" ] && [ -z "$(find "$file/" -mindepth 1 -maxdepth 1 ! -name lost+found)" ] ;;
    *) [ -f "$file" ] && { [ "$(checksum "$file")" = "$sum" ] || is_packaged "$path"; } ;;
    esac || printf '  %s\n' "$path"
  done <"$work/list"
}

install_entry() {
  file=$(locate "$path")
  if ! is_ours "$path"; then
    [ "$type" != folder ] || [ ! -d "$file" ] || return 0
    if [ "$sum" != - ] && { [ -e "$file" ] || [ -L "$file" ]; }; then
      cp -a "$file" "$(backup_of "$path")"
      [ ! -L "$file" ] || rm "$file"
    fi
    printf '%s\n' "$path" >>"$state/written"
  fi
  if [ "$sum" = - ]; then
    mkdir -p "$file"
  elif [ ! -f "$file" ] || [ "$(checksum "$file")" != "$sum" ]; then
    [ "$type" = file ] || : >"$state/restart"
    [ "$type" != program ] || rm -f "$file" # a running program cannot be written
    [ -f "$file" ] || install -D -m 600 /dev/null "$file"
    chmod go-rwx "$file"
    cat "$work/files/$sum" >"$file" # in place, for a container that mounts only this file
    echo "Copied $path"
  fi
  chown "$(local_owner "$owner")" "$file"
  chmod "$mode" "$file"
}

# Prints the files that a pattern matches only on this machine.
find_unlisted_matches() {
  cut -d' ' -f5- "$work/list" >"$work/paths"
  list_configurations | grep '^file' | cut -d' ' -f5- | grep -vxFf "$work/paths" | sort -u
}

# remove_unlisted [FILE]: removes the written paths that are not in the list, or only those of them that FILE names.
# It brings back what they had replaced. Data stays.
remove_unlisted() {
  cut -d' ' -f5- "$work/list" >"$work/paths"
  grep -vxFf "$work/paths" "$state/written" | grep -xFf "${1:-$state/written}" | sort -r | while IFS= read -r path; do
    file=$(locate "$path")
    if [ -d "$file" ]; then
      rmdir "$file" 2>/dev/null || continue
    else
      rm -f "$file"
      backup=$(backup_of "$path")
      if [ -e "$backup" ] || [ -L "$backup" ]; then mv "$backup" "$file"; fi
      echo "Removed $path"
    fi
    grep -vxF -e "$path" "$state/written" >"$work/rest" || true
    cat "$work/rest" >"$state/written"
  done
}

install_list() {
  foreign=$(find_foreign_files)
  [ -z "$foreign" ] || [ "${1:-}" = --replace ] || fail "The second machine has its own:
$foreign
Nothing was copied. Move these away. Or add --replace, which keeps a backup of each file, and uses the data as it is."
  mkdir -p "$state/replaced" && chmod 700 "$state/replaced" && touch "$state/written"
  while read -r type owner mode sum path; do install_entry; done <"$work/list"
  # A deleted rule file must go before the reload. An old secret is in use until then.
  find_unlisted_matches >"$work/matches"
  remove_unlisted "$work/matches"
}

remove_files() {
  : >"$work/list"
  remove_unlisted
  rm -rf "$state" pair.sh
}

# Prints each path that differs from the list, and each file that a pattern matches only here.
find_differences() {
  while read -r type owner mode sum path; do
    file=$(locate "$path")
    [ "$sum" = - ] || { [ -f "$file" ] && [ "$(checksum "$file")" = "$sum" ] &&
      [ "$(stat -Lc '%u:%g %a' "$file")" = "$(local_owner "$owner") $mode" ]; } || printf '  %s\n' "$path"
  done <"$work/list"
  find_unlisted_matches | sed 's/^/  /'
}

compare_files() {
  differences=$(find_differences)
  [ -z "$differences" ] || fail "These files differ between the machines:$newline$differences"
  echo "Both machines have the same files, with the same owners and modes."
}
)sh";

} // namespace

std::string copyShellFunctions() { return std::string(listingFunctions) + installingFunctions; }

} // namespace halab::pairing
