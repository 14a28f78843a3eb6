#pragma once

// Groups input files by systemd unit and machine. The input may hold several machines, each as a folder with the
// content of its /etc.

#include "deploy/sources/source.h"

#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace halab::deploy::systemd {

/// The defaults of a Debian package. `dataFlag` is the flag that sets the data directory, and `dataPath` is the default
/// directory.
struct DebianPackage {
    std::string_view unit, program, dataFlag, dataPath;
};

/// Returns the Debian package that provides `unit`, or nullptr.
const DebianPackage* packageOf(std::string_view unit);

/// Starts a comment in a unit or in /etc/default. It names the folder, relative to that file, of which the server's
/// configuration folder is a copy. Two machines can thus share one set of files, and their secrets.
inline constexpr std::string_view configurationFolderComment = "# halab: configuration in ";

/// The files of one systemd unit on one machine.
struct UnitFiles {
    std::string unitFile; ///< Path of the .service file; empty if it is not in the input.
    std::vector<std::string> dropIns;
    std::string defaultsFile; ///< Path of the /etc/default/NAME file; empty if it is not in the input.
};

/// Identifies one systemd unit on one machine.
struct UnitKey {
    /// The folder of the user's input that corresponds to the machine's /etc. It is "-" if the unit file is not under
    /// systemd/system; UnitKey::folder then holds the file's directory.
    std::string etcFolder;
    std::string folder, name;

    auto operator<=>(const UnitKey&) const = default;
};

std::map<UnitKey, UnitFiles> findUnits(const DeploymentInput& input);

} // namespace halab::deploy::systemd
