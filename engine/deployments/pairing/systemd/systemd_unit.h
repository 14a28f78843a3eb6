#pragma once

// The unit that starts a server, with the settings of all its files. Used by SystemdPlatform.

#include "deploy/sources/systemd/unit.h"
#include "deploy/sources/systemd/unit_files.h"
#include "pairing/draft.h"

#include <map>
#include <string>
#include <vector>

namespace halab::pairing {

struct ServerUnit {
    deploy::systemd::UnitKey key;
    deploy::systemd::UnitFiles files;
    std::vector<deploy::systemd::UnitEntry> entries = {};

    /// Returns the files in the input, each with its path below /etc if the unit were called `name`.
    std::map<std::string, std::string> installedPaths(const std::string& name) const;
    /// Returns the last value of a setting, or an empty string.
    std::string setting(std::string_view name) const;
    /// Returns the words of all values of a list, such as ReadWritePaths, without the "-" that makes one optional.
    std::vector<std::string> listWords(std::string_view name) const;
    bool isOn(std::string_view name) const;
    bool isPackaged() const { return files.unitFile.empty(); }
    /// Returns the user, or an empty string for root and for a dynamic user.
    std::string user() const;
    /// Returns `path` as the server resolves it.
    std::string resolve(const std::string& path) const;
    std::string dataFolderOf(const PairMember& member) const;
};

/// Returns the unit that starts `member`. Its name is empty if there is none.
ServerUnit findUnit(const PairDraft& draft, const PairMember& member);

/// Splits the command of an Exec setting, and drops the prefixes of its program, such as "-".
std::vector<std::string> splitUnitCommand(const std::string& command);

} // namespace halab::pairing
