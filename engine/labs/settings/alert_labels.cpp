#include "settings/alert_labels.h"

#include "prometheus/template/expander.h"

namespace halab::deploy {

model::Labels makeAlertLabels(const AlertLabelSources& sources)
{
    prometheus::TemplateData data;
    data.labels = sources.series;
    data.externalLabels = sources.externalLabels;
    data.value = 1;
    data.release = sources.release;
    data.query = [](std::string_view /*query*/, std::int64_t /*t*/) -> Result<promql::Vector> { return {}; };
    model::Labels out = sources.series;
    for (const auto& [name, text] : sources.ruleLabels)
        out.set(name, text.find("{{") == std::string::npos ? text : prometheus::expandOrError(name, text, data));
    out.set(model::alertNameLabel, sources.alertName);
    for (const auto& [name, value] : sources.externalLabels)
        if (!out.has(name))
            out.set(name, value);
    return out;
}

std::vector<model::Labels> relabelAlert(model::Labels alert, const PrometheusSetup& setup)
{
    std::vector<model::Labels> out;
    if (!prometheus::relabel(alert, setup.alertRelabelling))
        return out;
    if (setup.alertmanagers.empty())
        out.push_back(alert);
    for (const AlertmanagerTargets& entry : setup.alertmanagers)
        if (model::Labels relabelled = alert; prometheus::relabel(relabelled, entry.alertRelabelling))
            out.push_back(std::move(relabelled));
    return out;
}

} // namespace halab::deploy
