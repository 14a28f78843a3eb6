#include "lint/deployment_view.h"

namespace halab::lint {

DeploymentView::DeploymentView(const deploy::DeploymentInput& input)
    : m_input(input)
    , m_addresses(input.deployment)
{
    for (const deploy::WorkloadResource& resource : deployment().resources)
        m_resources.emplace(SiteAndName{resource.site, resource.name}, &resource);
    findGroups();
}

const ReplicaGroup& DeploymentView::groupOf(const deploy::DeployedServer& server) const
{
    return m_groups[m_groupIndexByServer.at(&server)];
}

const deploy::WorkloadResource* DeploymentView::resourceOf(const deploy::DeployedServer& server) const
{
    if (server.resource.empty())
        return nullptr;
    const auto found = m_resources.find(SiteAndName{server.site, server.resource});
    return found == m_resources.end() ? nullptr : found->second;
}

const JobIndex& DeploymentView::jobIndexOf(const deploy::PrometheusSetup& setup) const
{
    return m_jobIndexes.try_emplace(&setup, setup).first->second;
}

const promql::Expr* DeploymentView::expressionOf(const deploy::AlertRule& alert) const
{
    const std::string& text = alert.expression.value;
    const auto cached = m_expressions.find(text);
    if (cached != m_expressions.end())
        return cached->second.get();
    return m_expressions.emplace(text, promql::parseOfAnyRelease(text)).first->second.get();
}

const std::vector<FileRejection>& DeploymentView::fileRejections() const
{
    if (!m_fileRejections)
        m_fileRejections = findFileRejections(deployment());
    return *m_fileRejections;
}

} // namespace halab::lint
