#pragma once

// Parses systemd units, drop-ins and environment files.

#include "deploy/platform_settings.h"
#include "settings/source_value.h"

#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace halab::deploy::systemd {

/// An environment variable of a systemd unit. `text` is its value, and `words` are the arguments that $NAME expands to
/// in a command line.
struct UnitVariable {
    SourceValue text;
    std::vector<SourceValue> words;
};

using UnitEnvironment = std::map<std::string, UnitVariable, std::less<>>;

/// Parses an EnvironmentFile=: NAME="value" lines with quotes, comments and backslash continuations.
UnitEnvironment readEnvironment(std::string_view text, const std::string& file);

/// A KEY=VALUE line of a unit file, with the [Section] that it is in.
struct UnitEntry {
    std::string section, key;
    SourceValue value;
};

std::vector<UnitEntry> readEntries(std::string_view text, const std::string& file);

/// The settings of a service unit that determine its command line and resources.
struct ServiceUnit {
    SourceValue command; ///< The ExecStart= value; empty if no available file sets it.
    std::vector<SourceValue> environment; ///< The Environment= values, such as "NAME=value".
    std::vector<SourceValue> environmentFiles;
    PlatformSettings platform = {};
};

/// Merges a unit file or drop-in into `unit`. An empty assignment clears the earlier values.
void readUnit(std::string_view text, const std::string& file, ServiceUnit& unit);

/// Splits a command line into words and expands variables: $NAME may become several words, while ${NAME} stays within
/// its word. If `isEnvironmentComplete`, an unset $NAME is dropped instead of becoming unknown.
std::vector<SourceValue> expandExecLine(
    const SourceValue& command, const UnitEnvironment& environment, bool isEnvironmentComplete);

} // namespace halab::deploy::systemd
