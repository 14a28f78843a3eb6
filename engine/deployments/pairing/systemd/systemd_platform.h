#pragma once

// Makes a pair of Debian's packages or of the user's own units. On one machine, each server gets a second unit. A
// second machine gets a folder with its /etc. That has no configuration: pair.sh copies it from the first machine.

#include "pairing/platform.h"
#include "pairing/systemd/systemd_sibling.h"

#include <map>
#include <string>
#include <vector>

namespace halab::pairing {

class SystemdPlatform : public PairPlatform {
public:
    explicit SystemdPlatform(PairDraft& draft);

    ServerUnit unitOf(const PairMember& member) const { return findUnit(draft(), member); }

    Status addSibling(ServerKind kind) override;
    std::string chooseDataFolder(const PairMember& sibling) const override;
    Status addFirstArguments(
        const PairMember& member, const std::vector<std::string>& arguments, const std::string& reason) override;
    Result<std::string> setIdentityVariable(const PairMember& member, const std::string& reason) override;
    Result<SecretMount> mountSecret(const std::string& name, const std::string& reason) override;
    std::vector<PathUse> listPathUses() const override;
    Result<MachineSync> describeSync() override;
    std::vector<RolloutStep> describeRollout() override;
    std::vector<RolloutStep> describeUndo() override;

private:
    UnitCopy describeCopy(const PairMember& first, const ServerUnit& unit) const;
    Status copyToSecondMachine(const PairMember& first, const ServerUnit& unit);
    Status copyOnSameMachine(const PairMember& first, const ServerUnit& unit);
    /// Returns the absolute paths that appear in the unit files of services other than the pair's.
    std::vector<PathUse> listForeignPaths() const;
    Status addSyncedPaths(const PairMember& second, MachineSync& sync) const;

    /// Returns where the changed files of the first machine are installed, by their names in the input.
    std::map<std::string, std::string> listInstalledPaths() const;
    /// Returns what lets an existing server see its changed files, or std::nullopt if none has changed.
    std::optional<action::ControlUnits> chooseRestart(const PairMember& member) const;
    RolloutStep makePreparingStep() const;
    std::vector<RolloutStep> listStartSteps();

    std::string m_secondFolder;
};

} // namespace halab::pairing
