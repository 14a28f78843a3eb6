#pragma once

// Parses systemd units, drop-ins and environment files.

#include "deploy/place.h"

#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace halab::deploy::systemd {

/// The value of a variable, and the words that $NAME expands to in a command line.
struct Value {
    Text text;
    std::vector<Text> words;
};

using Environment = std::map<std::string, Value, std::less<>>;

/// Parses an EnvironmentFile=: NAME="value" lines with quotes, comments and backslash continuations.
Environment readEnvironment(std::string_view text, const std::string& file);

/// A KEY=VALUE line of a unit file, with the [Section] that it is in.
struct Entry {
    std::string section, key;
    Text value;
};

std::vector<Entry> readEntries(std::string_view text, const std::string& file);

/// The settings of a service unit that determine its command line.
struct Unit {
    Text command; ///< The ExecStart= value; empty if no available file sets it.
    std::vector<Text> environment; ///< The Environment= values, such as "NAME=value".
    std::vector<Text> environmentFiles;
};

/// Merges a unit file or drop-in into `unit`. An empty assignment clears the earlier values.
void readUnit(std::string_view text, const std::string& file, Unit& unit);

/// Splits a command line into words and expands variables: $NAME may become several words, while ${NAME} stays within
/// its word. If `isEnvironmentComplete`, an unset $NAME is dropped instead of becoming unknown.
std::vector<Text> readCommand(const Text& command, const Environment& environment, bool isAll);

} // namespace halab::deploy::systemd
