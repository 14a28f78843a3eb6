#pragma once

// Lab names and timings, for shell completion and spelling suggestions.

#include "base/flags.h"

#include <QStringList>

#include <string>
#include <vector>

namespace halab::app {

/// Returns the names of the built-in labs and the user's labs, without loading them.
QStringList listLabNames();

/// Registers shell completion for the LAB or PATH argument and the --timing flag. `given` holds the labs already named
/// on the command line, and must live as long as `flags`. --timing offers the timings of those labs, or of all labs if
/// `given` is empty. PATH offers labs only if no file starts with the last word of `arguments`.
void addLabCompletions(
    Flags& flags, const std::vector<std::string>& given, const std::vector<std::string>& arguments = {});

} // namespace halab::app
