#pragma once

// Makes a pair of Debian's packages or of the user's own units. On one machine, each server gets a second unit. A
// second machine gets a folder with its /etc. That has no configuration: the rollout copies it from the first machine.

#include "deploy/sources/systemd/unit.h"
#include "deploy/sources/systemd/unit_files.h"
#include "pairing/platform.h"

#include <map>
#include <string>
#include <vector>

namespace halab::pairing {

class SystemdPlatform : public PairPlatform {
public:
    explicit SystemdPlatform(PairDraft& draft);

    struct Unit {
        deploy::systemd::UnitKey key;
        deploy::systemd::UnitFiles files;
        std::vector<deploy::systemd::UnitEntry> entries = {};

        /// Returns the files in the input, each with its path below /etc if the unit were called `name`.
        std::map<std::string, std::string> installedPaths(const std::string& name) const;
        /// Returns the last value of a setting, or an empty string.
        std::string setting(std::string_view name) const;
        bool isPackaged() const { return files.unitFile.empty(); }
    };
    /// Returns the unit that starts `member`. Its name is empty if there is none.
    Unit unitOf(const PairMember& member) const;

    Status addSibling(ServerKind kind) override;
    std::string chooseDataFolder(const PairMember& sibling) const override;
    Status addFirstArguments(
        const PairMember& member, const std::vector<std::string>& arguments, const std::string& reason) override;
    Result<std::string> setIdentityVariable(const PairMember& member, const std::string& reason) override;
    std::vector<RolloutStep> describeRollout() override;

private:
    Status copyToSecondMachine(const PairMember& first, const Unit& unit);
    Status copyOnSameMachine(const PairMember& first, const Unit& unit);
    /// Returns the commands that put the changed files of the first machine into place.
    std::vector<std::string> listInstallCommands() const;
    std::vector<RolloutStep> describeSecondMachine() const;

    std::string m_secondFolder;
};

} // namespace halab::pairing
