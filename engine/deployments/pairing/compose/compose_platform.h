#pragma once

// Makes a pair of the services of a Compose project. A second machine gets a Compose file of its own in the same
// folder, so that relative paths and `.env` mean the same there. Hosts entries let both machines use the same names.

#include "deploy/sources/compose/project.h"
#include "pairing/compose/compose_paths.h"
#include "pairing/platform.h"

#include <map>
#include <set>
#include <string>
#include <vector>

namespace halab::pairing {

class ComposePlatform : public PairPlatform {
public:
    explicit ComposePlatform(PairDraft& draft);

    Status addSibling(ServerKind kind) override;
    std::string hostNameOf(const PairMember& member) const override;
    Status addFirstArguments(
        const PairMember& member, const std::vector<std::string>& arguments, const std::string& reason) override;
    Result<std::string> setIdentityVariable(const PairMember& member, const std::string& reason) override;
    Result<std::string> shareAddress(const PairMember& first, const std::string& address) override;
    Status mountFile(
        const PairMember& member, const std::string& file, const std::string& path, const std::string& reason) override;
    Result<SecretMount> mountSecret(const std::string& name, const std::string& reason) override;
    Status connectMachines() override;
    action::Words enterServer(const PairMember& member) const override;
    std::vector<PathUse> listPathUses() const override;
    Result<MachineSync> describeSync() override;
    std::vector<RolloutStep> describeRollout() override;
    std::vector<RolloutStep> describeUndo() override;

private:
    using Service = deploy::compose::ComposeService;
    using Definitions = std::vector<std::pair<std::string, yaml::Node>>; ///< Each with its file.

    static YamlPlace placeOf(const deploy::DeployedServer& server);
    const PairMember* findMemberNamed(const std::string& service) const;
    /// Returns the service's definition in each file that has one, in the order in which Compose merges them.
    Definitions readDefinitions(const Service& service) const;
    Status checkKeys(const Service& service, const Definitions& definitions) const;
    Status checkCanCopy(const PairMember& first, const Service& service) const;
    /// Returns the source of the sibling's data mount, for a definition in which that of `service` is `written`.
    Result<std::string> chooseDataSource(const Service& service, const std::string& target, const std::string& written);
    Status separateVolumes(
        const PairMember& first, const Service& service, const YamlPlace& place, yaml::Node& definition);
    /// Keeps a reverse proxy from publishing the sibling, which lacks the login of the first server.
    void hideFromProxies(const Service& service, yaml::Node& definition) const;
    Status writeSibling(const PairMember& first, const Service& service, const YamlPlace& place, yaml::Node definition);
    std::string formatSiblingPorts(const PairMember& first);
    /// Adds the networks, configs and secrets of `definition` to the second machine's file.
    Status declareOnSecondMachine(const Service& service, const yaml::Node& definition);
    /// Sets `name` in `environment` or `extra_hosts`, which may be a list or a map.
    Status editEntry(const YamlPlace& entries, const std::string& name, char separator, const std::string& value,
        const std::string& reason);
    /// Publishes a port at `address` unless it already is. Returns its number on the machine, which may differ.
    Result<std::uint16_t> publish(
        const deploy::DeployedServer& server, const std::string& address, std::uint16_t port, bool isUdp = false);
    Status addHostsEntry(const PairMember& member, const std::string& host, const std::string& address);

    /// Returns the paths of the services of one machine, as the patched files have them.
    std::map<std::string, ServicePaths> readPatchedPaths(bool isSecondMachine) const;
    Status addSyncedPaths(
        const PairMember& second, const ServicePaths& paths, const std::vector<PathUse>& uses, MachineSync& sync);

    action::Words listProjectFiles() const;
    action::ControlServices control(action::ControlServices::Verb verb, action::Words services) const;
    /// Returns the services of the first machine whose definitions the patch changes.
    std::set<std::string> findChangedServices() const;
    /// Adds what lets an existing server see its new definition and files, if any has changed.
    void addRestart(const PairMember& member, const std::set<std::string>& changed, RolloutStep& step) const;
    RolloutStep makeNeighbourAndAlertmanagerStep(const std::set<std::string>& changed) const;
    std::vector<RolloutStep> listFirstSteps() const;
    std::vector<RolloutStep> listStartSteps();
    void reportOpenedPorts() const;

    deploy::DeploymentInput m_files; ///< Owns the nodes of `m_topLevel`.
    deploy::compose::ComposeProject m_project;
    deploy::compose::TopLevelElements m_topLevel;
    std::vector<Service> m_services;
    std::map<std::string, ServicePaths> m_paths; ///< Those of the original files.
    std::string m_secondFile;
    struct MachinePort {
        std::string address;
        std::uint16_t number = 0;
        bool isUdp = false;

        auto operator<=>(const MachinePort&) const = default;
    };
    /// The ports that the patch publishes, each with its service and the port there.
    std::map<MachinePort, std::pair<std::string, std::uint16_t>> m_published;
    std::set<std::string> m_redirected; ///< The addresses that the first server now reaches through its machine.
    std::set<std::pair<std::string, std::string>> m_hostsEntries; ///< The service and the host of each added entry.
};

} // namespace halab::pairing
