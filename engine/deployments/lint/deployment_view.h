#pragma once

// An indexed view of a deployment for lint rules. It groups servers into replicas, resolves addresses to servers, and
// caches parsed expressions.

#include "deploy/sources/source.h"
#include "lint/files/file_rejections.h"
#include "lint/finding.h"
#include "lint/job_index.h"
#include "lint/network/address_resolver.h"
#include "promql/ast.h"
#include "settings/alert_evaluator.h"

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace halab::lint {

/// Servers of one kind that are replicas of each other.
struct ReplicaGroup {
    deploy::ServerKind kind = deploy::ServerKind::Other;
    std::vector<const deploy::DeployedServer*> servers;
    /// True if the number of replicas is known. False if the real number may differ from servers.size().
    bool isSizeKnown = true;
};

class DeploymentView {
public:
    explicit DeploymentView(const deploy::DeploymentInput& input);

    const deploy::DeploymentInput& input() const { return m_input; }
    const deploy::Deployment& deployment() const { return m_input.deployment; }
    const std::vector<ReplicaGroup>& groups() const { return m_groups; }
    const ReplicaGroup& groupOf(const deploy::DeployedServer& server) const;
    /// Returns the resource that creates the server, such as its StatefulSet, or nullptr.
    const deploy::WorkloadResource* resourceOf(const deploy::DeployedServer& server) const;
    /// Returns the alert's parsed expression, or nullptr if it cannot be parsed, for example because of a newer
    /// function or a template.
    const promql::Expr* expressionOf(const deploy::AlertRule& alert) const;
    const JobIndex& jobIndexOf(const deploy::PrometheusSetup& setup) const;
    /// Returns the evaluator of a Prometheus, without external labels. It has no targets if the files do not show all
    /// sources of the server's series and their labels.
    const deploy::AlertEvaluator& evaluatorOf(const deploy::DeployedServer& server) const;
    /// Returns the errors that the servers would report when loading their files.
    const std::vector<FileRejection>& fileRejections() const;

    const AddressResolver& addresses() const { return m_addresses; }
    /// Calls AddressResolver::resolve().
    ResolvedAddress resolveAddress(
        const deploy::DeployedServer& from, const deploy::SourceValue& address, deploy::ServerKind wantedKind) const
    {
        return m_addresses.resolve(from, address, wantedKind);
    }

    const edit::SourceFiles& files() const { return m_files; }

private:
    using SiteAndName = std::pair<std::string_view, std::string_view>;

    void findGroups();

    const deploy::DeploymentInput& m_input;
    edit::SourceFiles m_files{m_input.files};
    AddressResolver m_addresses;
    std::map<SiteAndName, const deploy::WorkloadResource*> m_resources;
    std::vector<ReplicaGroup> m_groups;
    std::map<const deploy::DeployedServer*, std::size_t> m_groupIndexByServer;
    mutable std::map<std::string, promql::ExprPtr, std::less<>> m_expressions; ///< parse cache, by expression text
    mutable std::map<const deploy::PrometheusSetup*, JobIndex> m_jobIndexes;
    /// Each evaluator with the classes that its targets point to.
    mutable std::map<const deploy::DeployedServer*, std::pair<deploy::AlertEvaluator, std::vector<deploy::TargetClass>>>
        m_evaluators;
    /// The errors that the servers would report when loading their files. Computed on first use.
    mutable std::optional<std::vector<FileRejection>> m_fileRejections;
};

} // namespace halab::lint
