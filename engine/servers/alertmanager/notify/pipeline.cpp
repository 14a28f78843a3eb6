#include "alertmanager/notify/pipeline.h"

#include "alertmanager/notify/pipeline_run.h"
#include "alertmanager/notify/route_labels.h"
#include "alertmanager/notify/stages/dedup_stage.h"
#include "alertmanager/notify/stages/freeze_stage.h"
#include "alertmanager/notify/stages/gossip_settle_stage.h"
#include "alertmanager/notify/stages/mute_stages.h"
#include "alertmanager/notify/stages/retry_stage.h"
#include "alertmanager/notify/stages/set_notifies_stage.h"
#include "alertmanager/notify/stages/wait_stage.h"
#include "alertmanager/notify/templates.h"

namespace halab::alertmanager {

Pipeline::Pipeline(PipelineParts parts)
    : m_parts(std::move(parts))
    , m_client(std::make_unique<http::Client>(m_parts.host))
{
    const auto add = [this](std::vector<Stage*>& chain, std::unique_ptr<Stage> stage) {
        chain.push_back(stage.get());
        m_stages.push_back(std::move(stage));
    };
    // 1. For the whole group.
    add(m_common, std::make_unique<FreezeStage>(m_parts));
    if (m_parts.peer)
        add(m_common, std::make_unique<GossipSettleStage>(m_parts));
    add(m_common, std::make_unique<InhibitStage>(m_parts));
    add(m_common, std::make_unique<TimeActiveStage>(m_parts));
    add(m_common, std::make_unique<TimeMuteStage>(m_parts));
    add(m_common, std::make_unique<SilenceStage>(m_parts));
    // 2. For each integration.
    add(m_perIntegration, std::make_unique<WaitStage>(m_parts));
    add(m_perIntegration, std::make_unique<DedupStage>(m_parts));
    add(m_perIntegration, std::make_unique<RetryStage>(m_parts));
    add(m_perIntegration, std::make_unique<SetNotifiesStage>(m_parts));

    if (!m_parts.templates)
        m_parts.templates = Templates::defaults({m_parts.traits, {}});
    const NotifierParts notifiers{m_parts.host, *m_client, *m_parts.templates, m_parts.config.global, m_parts.traits,
        m_parts.proxies};
    for (const auto& receiver : m_parts.config.receivers)
        for (const auto& config : receiver.integrations) {
            m_parts.metrics.declareReceiver({config.type, receiver.name});
            m_integrations[receiver.name].push_back({&config, m_parts.notifierOf(notifiers, config)});
        }
}

Pipeline::~Pipeline() = default;

Annotations Pipeline::routeLabels(MessageContext written, const Alerts& alerts, bool logsFailures) const
{
    written.externalUrl = m_parts.externalUrl;
    return renderRouteLabels(*m_parts.templates, written, alerts, m_parts.host.clock().now(),
        logsFailures ? &m_parts.host.trace() : nullptr);
}

std::unique_ptr<PipelineRun> Pipeline::run(FlushContext context, Alerts alerts, Done done)
{
    auto run = std::make_unique<PipelineRun>(*this, std::move(context), std::move(alerts), std::move(done));
    run->start();
    return run;
}

} // namespace halab::alertmanager
