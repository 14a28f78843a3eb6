#pragma once

// Makes a pair of the services of a Compose project. A second machine gets a Compose file of its own in the same
// folder, so that relative paths and `.env` mean the same there. Hosts entries let both machines use the same names.

#include "deploy/sources/compose/project.h"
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
    Status connectMachines() override;
    std::vector<RolloutStep> describeRollout() override;

private:
    using Service = deploy::compose::ComposeService;

    static YamlPlace placeOf(const deploy::DeployedServer& server);
    /// Returns the service's definition in each file that has one, in the order in which Compose merges them.
    std::vector<std::pair<std::string, yaml::Node>> readDefinitions(const Service& service) const;
    Status checkCanCopy(const PairMember& first, const Service& service, const yaml::Node& definition) const;
    Status writeSibling(const PairMember& first, const Service& service, const YamlPlace& place, yaml::Node definition);
    std::string formatSiblingPorts(const PairMember& first);
    /// Adds the networks, configs and secrets of `definition` to the second machine's file, and notes its files.
    Status declareOnSecondMachine(const Service& service, const yaml::Node& definition);
    /// Sets `name` in `environment` or `extra_hosts`, which may be a list or a map.
    Status setEntry(const YamlPlace& entries, const std::string& name, char separator, const std::string& value,
        const std::string& reason);
    /// Publishes a port at `address` unless it already is. Returns its number on the machine, which may differ.
    Result<std::uint16_t> publish(
        const deploy::DeployedServer& server, const std::string& address, std::uint16_t port, bool isUdp = false);
    Status addHostsEntry(const PairMember& member, const std::string& host, const std::string& address);

    /// Returns the command that lets an existing server see its new definition and files.
    std::string formatRestartCommand(const PairMember& member, const std::string& start) const;
    std::string formatComposeCommand() const;
    std::string relativePath(const std::string& path) const;
    std::vector<RolloutStep> describeSecondMachine(const std::string& start) const;

    deploy::DeploymentInput m_files; ///< Owns the nodes of `m_topLevel`.
    deploy::compose::ComposeProject m_project;
    deploy::compose::TopLevelElements m_topLevel;
    std::vector<Service> m_services;
    std::string m_secondFile;
    std::set<std::string> m_copiedPaths; ///< What the second machine needs.
    std::map<std::string, std::string> m_dataFolders; ///< The folders of the first servers, by those of their siblings.
    /// The ports that were published, by machine, port on the machine and protocol: their service and its port.
    std::map<std::tuple<std::string, std::uint16_t, bool>, std::pair<std::string, std::uint16_t>> m_published;
    std::set<std::string> m_changedNeighbours;
    std::set<std::string> m_redirected; ///< The addresses that the first server now reaches through its machine.
    std::set<std::pair<std::string, std::string>> m_hostsEntries; ///< The service and the host of each added entry.
};

} // namespace halab::pairing
