#include "lint/deployment_view.h"

#include "settings/alert_condition.h"

#include <algorithm>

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

const deploy::AlertEvaluator& DeploymentView::evaluatorOf(const deploy::DeployedServer& server) const
{
    const deploy::PrometheusSetup& setup = *server.prometheus;
    const auto [entry, isNew] = m_evaluators.try_emplace(&server);
    auto& [evaluator, classes] = entry->second;
    if (!isNew)
        return evaluator;
    evaluator = deploy::makeAlertEvaluator(setup);
    if (!deploy::areTargetLabelsKnown(setup) || mayReceiveSamples(server))
        return evaluator;
    std::vector<model::Matcher> matchers;
    for (const deploy::AlertRule& rule : setup.alerts)
        for (const auto& condition : deploy::AlertCondition::alternativesOf(expressionOf(rule)))
            std::ranges::copy(condition.matchers(), std::back_inserter(matchers));
    const auto targets = deploy::listStaticTargets(setup.jobs, false, m_addresses.makeServerLookup(server));
    classes = deploy::classifyTargets(targets, std::move(matchers));
    for (const deploy::TargetClass& known : classes)
        evaluator.targets.push_back(&known);
    evaluator.areTargetsComplete = true;
    return evaluator;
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
